package dev.wirecord.jmh.value;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificDatumReader;
import org.apache.avro.specific.SpecificDatumWriter;
import org.apache.kafka.common.serialization.Serializer;

/**
 * Avro's generated classes and coders, with a reused encoder, decoder and buffer. Serializing includes building Avro's
 * object. Deserializing ends with that object, which is not converted to a record.
 */
public final class AvroFormats {

    private static final AvroStatus[] STATUSES = AvroStatus.values();

    private AvroFormats() {}

    /** Returns the format for a shape. */
    public static Format<?> of(Shape shape) {
        return switch (shape) {
            case TICK ->
                of(
                        shape,
                        Tick.class,
                        AvroTick.class,
                        v -> new AvroTick(v.instrument(), v.time(), v.price(), v.quantity(), v.buy()));
            case CLICK ->
                of(
                        shape,
                        Click.class,
                        AvroClick.class,
                        v -> new AvroClick(v.id(), v.time(), v.kind(), v.user(), v.page()));
            case ORDER -> of(shape, Order.class, AvroOrder.class, AvroFormats::order);
            case ASCII, LATIN, CYRILLIC ->
                of(
                        shape,
                        Article.class,
                        AvroArticle.class,
                        v -> new AvroArticle(v.id(), v.title(), v.summary(), v.body()));
            case SERIES -> of(shape, Series.class, AvroSeries.class, AvroFormats::series);
            case RICH -> of(shape, Rich.class, AvroRich.class, AvroFormats::rich);
        };
    }

    private static <T, M> Format<T> of(Shape shape, Class<T> type, Class<M> avroType, Function<T, M> build) {
        return of(new Values(shape)::next, type, avroType, build);
    }

    static <T, M> Format<T> of(Supplier<?> values, Class<T> type, Class<M> avroType, Function<T, M> build) {
        // Avro instantiates only classes that the application has listed.
        System.setProperty("org.apache.avro.SERIALIZABLE_PACKAGES", avroType.getPackageName());
        SpecificData.getForClass(avroType).setCustomCoders(true);
        return new Format<>(values, type, serializer(avroType, build), deserializer(avroType), build);
    }

    private static <T, M> Serializer<T> serializer(Class<M> avroType, Function<T, M> build) {
        SpecificDatumWriter<M> writer = new SpecificDatumWriter<>(avroType);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BinaryEncoder encoder = EncoderFactory.get().binaryEncoder(out, null);
        return (topic, value) -> {
            out.reset();
            try {
                writer.write(build.apply(value), encoder);
                encoder.flush();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return out.toByteArray();
        };
    }

    private static <M> InPlaceDeserializer<M> deserializer(Class<M> avroType) {
        SpecificDatumReader<M> reader = new SpecificDatumReader<>(avroType);
        BinaryDecoder decoder = DecoderFactory.get().binaryDecoder(new byte[0], null);
        return (bytes, offset, length) -> {
            try {
                return reader.read(null, DecoderFactory.get().binaryDecoder(bytes, offset, length, decoder));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    private static AvroOrder order(Order order) {
        List<AvroLine> lines = new ArrayList<>(order.lines().size());
        for (Order.Line line : order.lines()) {
            lines.add(new AvroLine(line.sku(), line.count(), line.cents()));
        }
        return new AvroOrder(order.id(), order.customer(), order.time(), lines);
    }

    private static AvroSeries series(Series series) {
        List<Long> times = new ArrayList<>(series.times().length);
        for (long time : series.times()) {
            times.add(time);
        }
        List<Double> values = new ArrayList<>(series.values().length);
        for (double value : series.values()) {
            values.add(value);
        }
        return new AvroSeries(series.id(), times, values);
    }

    // The schema lists the constants in the same order, and its note is nullable, which Avro does not annotate.
    @SuppressWarnings({"EnumOrdinal", "NullAway"})
    private static AvroRich rich(Rich rich) {
        return new AvroRich(
                rich.id(),
                STATUSES[rich.status().ordinal()],
                rich.created().toEpochMilli(),
                rich.note().orElse(null),
                new HashMap<>(rich.labels()));
    }
}
