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

/** Converts the values of one shape to and from JSON strings with one library. */
public final class JsonFormat {

    private static final int SLOTS = 256;

    private interface Conversion<A, B> {
        B apply(A value) throws IOException;
    }

    private final Record[] values;
    private final String[] texts = new String[SLOTS];
    private final Conversion<Record, String> writer;
    private final Conversion<String, Record> reader;
    private int slot;

    private JsonFormat(Record[] values, Conversion<Record, String> writer, Conversion<String, Record> reader)
            throws IOException {
        this.values = values;
        this.writer = writer;
        this.reader = reader;
        for (int i = 0; i < SLOTS; i++) {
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

    private static Record[] values(JsonShape shape) {
        Values source = new Values(shape.shape);
        Record[] values = new Record[SLOTS];
        Arrays.setAll(values, i -> shape == JsonShape.INVOICE_READABLE ? source.invoice() : source.next());
        return values;
    }

    /** Converts the next value to JSON. */
    public String write() throws IOException {
        return writer.apply(values[slot++ & (SLOTS - 1)]);
    }

    /** Parses the next value. */
    public Record read() throws IOException {
        return reader.apply(texts[slot++ & (SLOTS - 1)]);
    }
}
