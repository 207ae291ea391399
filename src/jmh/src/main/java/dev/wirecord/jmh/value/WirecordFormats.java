package dev.wirecord.jmh.value;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.serde.WirecordDeserializer;
import dev.wirecord.serde.WirecordSerializer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Serializer;

/** Wirecord's serde, and a variant of it that serves as a baseline. */
public enum WirecordFormats {
    /** {@link WirecordSerializer} and {@link WirecordDeserializer}. */
    SERDE,
    /** Builds a new record before serializing it, as the Protobuf and Avro sides build their objects. */
    REBUILT;

    /** Returns the format for a shape. */
    public Format<?> of(Shape shape) {
        return switch (shape) {
            case TICK ->
                of(
                        shape,
                        Tick.class,
                        TickCodec.INSTANCE,
                        v -> new Tick(v.instrument(), v.time(), v.price(), v.quantity(), v.buy()));
            case CLICK ->
                of(
                        shape,
                        Click.class,
                        ClickCodec.INSTANCE,
                        v -> new Click(v.id(), v.time(), v.kind(), v.user(), v.page()));
            case ORDER -> of(shape, Order.class, OrderCodec.INSTANCE, WirecordFormats::rebuild);
            case ASCII, LATIN, CYRILLIC ->
                of(
                        shape,
                        Article.class,
                        ArticleCodec.INSTANCE,
                        v -> new Article(v.id(), v.title(), v.summary(), v.body()));
            case SERIES ->
                of(
                        shape,
                        Series.class,
                        SeriesCodec.INSTANCE,
                        v -> new Series(v.id(), v.times().clone(), v.values().clone()));
            case RICH ->
                of(
                        shape,
                        Rich.class,
                        RichCodec.INSTANCE,
                        v -> new Rich(v.id(), v.status(), v.created(), v.note(), new HashMap<>(v.labels())));
        };
    }

    private <T> Format<T> of(Shape shape, Class<T> type, MessageCodec<T> codec, UnaryOperator<T> rebuild) {
        Serializer<T> serializer = WirecordSerializer.of(codec, 0);
        return new Format<>(
                shape,
                type,
                this == REBUILT ? (topic, value) -> serializer.serialize(topic, rebuild.apply(value)) : serializer,
                WirecordDeserializer.of(codec),
                Function.identity());
    }

    private static Order rebuild(Order order) {
        List<Order.Line> lines = new ArrayList<>(order.lines().size());
        for (Order.Line line : order.lines()) {
            lines.add(new Order.Line(line.sku(), line.count(), line.cents()));
        }
        return new Order(order.id(), order.customer(), order.time(), lines);
    }
}
