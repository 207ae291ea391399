package dev.wirecord.jmh.value;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.json.WirecordJson;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Converts the values of one shape to and from JSON strings with one library. */
public final class JsonFormat {

    private static final int SLOTS = 256;

    private interface Conversion<A, B> {
        B apply(A value) throws IOException;
    }

    // Their number is a power of two.
    private final Record[] values;
    private final String[] texts;
    private final Conversion<Record, String> writer;
    private final Conversion<String, Record> reader;
    private int slot;

    private JsonFormat(Record[] values, Conversion<Record, String> writer, Conversion<String, Record> reader)
            throws IOException {
        this.values = values;
        this.writer = writer;
        this.reader = reader;
        this.texts = new String[values.length];
        for (int i = 0; i < values.length; i++) {
            texts[i] = writer.apply(values[i]);
            if (!values[i].equals(reader.apply(texts[i]))) {
                throw new IllegalStateException("round trip changed " + values[i]);
            }
        }
    }

    /** Creates the format of {@link WirecordJson}. */
    public static JsonFormat wirecord(JsonShape shape) throws IOException {
        MessageCodec<? extends Record> codec = switch (shape) {
            case TICK -> TickCodec.INSTANCE;
            case CLICK -> ClickCodec.INSTANCE;
            case ORDER -> OrderCodec.INSTANCE;
            case SERIES -> SeriesCodec.INSTANCE;
            case RICH, RICH_READABLE -> RichCodec.INSTANCE;
            case INVOICE_READABLE -> InvoiceCodec.INSTANCE;
            case ASCII, CYRILLIC -> ArticleCodec.INSTANCE;
        };
        return wirecord(values(shape), codec, shape.isReadable);
    }

    private static <T extends Record> JsonFormat wirecord(Record[] values, MessageCodec<T> codec, boolean isReadable)
            throws IOException {
        WirecordJson<T> json = isReadable ? WirecordJson.of(codec).withReadableValues() : WirecordJson.of(codec);
        Class<T> type = codec.recordType();
        return new JsonFormat(values, value -> json.toJson(type.cast(value), 0), text -> json.fromJson(text, 0));
    }

    /** Creates the format of Jackson databind. It writes times as ISO 8601 text or as milliseconds, as Wirecord does. */
    public static JsonFormat jackson(JsonShape shape) throws IOException {
        Record[] values = values(shape);
        JsonMapper mapper = JsonMapper.builder()
                .addModules(new JavaTimeModule(), new Jdk8Module())
                .configure(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, !shape.isReadable)
                .disable(SerializationFeature.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS)
                .disable(DeserializationFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS)
                .build();
        ObjectWriter writer = mapper.writerFor(values[0].getClass());
        ObjectReader reader = mapper.readerFor(values[0].getClass());
        return new JsonFormat(values, writer::writeValueAsString, reader::readValue);
    }

    /** Creates the format of a {@link WirecordJson} with readable values, which is kept or else created for each value. */
    public static JsonFormat wirecord(NamedEvent event, boolean isKept) throws IOException {
        Class<Record> type = event.codec().recordType();
        Supplier<WirecordJson<Record>> json = isKept
                ? Optional.of(WirecordJson.of(type).withReadableValues())::get
                : () -> WirecordJson.of(type).withReadableValues();
        return new JsonFormat(
                event.samples().toArray(Record[]::new),
                value -> json.get().toJson(value, NamedEvent.VERSION),
                text -> json.get().fromJson(text, NamedEvent.VERSION));
    }

    /** Creates the format of Jackson databind. It omits nulls and writes times as ISO 8601 text, as Wirecord does. */
    public static JsonFormat jackson(NamedEvent event) throws IOException {
        ObjectReader reader = JacksonFormats.MAPPER.readerFor(event.codec().recordType());
        return new JsonFormat(
                event.samples().toArray(Record[]::new), jacksonWriter(event)::writeValueAsString, reader::readValue);
    }

    /** Returns the writer of {@link #jackson(NamedEvent)}. */
    public static ObjectWriter jacksonWriter(NamedEvent event) {
        return JacksonFormats.MAPPER.writerFor(event.codec().recordType());
    }

    private static Record[] values(JsonShape shape) {
        Values source = new Values(shape.shape);
        Record[] values = new Record[SLOTS];
        Arrays.setAll(values, i -> shape == JsonShape.INVOICE_READABLE ? source.invoice() : source.next());
        return values;
    }

    /** Writes and reads with each format in turn. */
    public static void runAll(List<JsonFormat> formats, int rounds) throws IOException {
        for (int i = 0; i < rounds; i++) {
            for (JsonFormat each : formats) {
                each.write();
                each.read();
            }
        }
    }

    /** Converts the next value to JSON. */
    public String write() throws IOException {
        return writer.apply(values[slot++ & (values.length - 1)]);
    }

    /** Parses the next value. */
    public Record read() throws IOException {
        return reader.apply(texts[slot++ & (values.length - 1)]);
    }
}
