package dev.wirecord.jmh.value;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.io.UncheckedIOException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Protobuf's generated classes. Serializing includes building the message, because a message caches its size.
 * Deserializing ends with the message, which is not converted to a record.
 */
public final class ProtobufFormats {

    private ProtobufFormats() {}

    /** Returns the format for a shape. */
    public static Format<?> of(Shape shape) {
        return switch (shape) {
            case TICK -> of(shape, Tick.class, ProtobufFormats::tick, Proto.Tick.parser());
            case CLICK -> of(shape, Click.class, ProtobufFormats::click, Proto.Click.parser());
            case ORDER -> of(shape, Order.class, ProtobufFormats::order, Proto.Order.parser());
            case ASCII, LATIN, CYRILLIC -> of(shape, Article.class, ProtobufFormats::article, Proto.Article.parser());
            case SERIES -> of(shape, Series.class, ProtobufFormats::series, Proto.Series.parser());
            case RICH -> of(shape, Rich.class, ProtobufFormats::rich, Proto.Rich.parser());
        };
    }

    private static <T, M extends MessageLite> Format<T> of(
            Shape shape, Class<T> type, Function<T, M> build, Parser<M> parser) {
        return of(new Values(shape)::next, type, build, parser);
    }

    static <T, M extends MessageLite> Format<T> of(
            Supplier<?> values, Class<T> type, Function<T, M> build, Parser<M> parser) {
        return of(values, type, build, parser, build);
    }

    /** Returns a format whose reader may have another message than the writer. */
    static <T, M extends MessageLite> Format<T> of(
            Supplier<?> values,
            Class<T> type,
            Function<T, ? extends MessageLite> build,
            Parser<M> parser,
            Function<T, M> expected) {
        return new Format<>(
                values,
                type,
                (topic, value) -> build.apply(value).toByteArray(),
                (InPlaceDeserializer<M>) (bytes, offset, length) -> parse(parser, bytes, offset, length),
                expected);
    }

    private static <M> M parse(Parser<M> parser, byte[] bytes, int offset, int length) {
        try {
            return parser.parseFrom(bytes, offset, length);
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Proto.Tick tick(Tick tick) {
        return Proto.Tick.newBuilder()
                .setInstrument(tick.instrument())
                .setTime(tick.time())
                .setPrice(tick.price())
                .setQuantity(tick.quantity())
                .setBuy(tick.buy())
                .build();
    }

    private static Proto.Click click(Click click) {
        return Proto.Click.newBuilder()
                .setId(click.id())
                .setTime(click.time())
                .setKind(click.kind())
                .setUser(click.user())
                .setPage(click.page())
                .build();
    }

    private static Proto.Order order(Order order) {
        Proto.Order.Builder builder = Proto.Order.newBuilder()
                .setId(order.id())
                .setCustomer(order.customer())
                .setTime(order.time());
        for (Order.Line line : order.lines()) {
            builder.addLines(Proto.Line.newBuilder()
                    .setSku(line.sku())
                    .setCount(line.count())
                    .setCents(line.cents())
                    .build());
        }
        return builder.build();
    }

    private static Proto.Article article(Article article) {
        return Proto.Article.newBuilder()
                .setId(article.id())
                .setTitle(article.title())
                .setSummary(article.summary())
                .setBody(article.body())
                .build();
    }

    private static Proto.Series series(Series series) {
        Proto.Series.Builder builder = Proto.Series.newBuilder().setId(series.id());
        for (long time : series.times()) {
            builder.addTimes(time);
        }
        for (double value : series.values()) {
            builder.addValues(value);
        }
        return builder.build();
    }

    @SuppressWarnings("EnumOrdinal") // The schema numbers the constants in the same order.
    private static Proto.Rich rich(Rich rich) {
        Proto.Rich.Builder builder = Proto.Rich.newBuilder()
                .setId(rich.id())
                .setStatusValue(rich.status().ordinal())
                .setCreated(rich.created().toEpochMilli())
                .putAllLabels(rich.labels());
        rich.note().ifPresent(builder::setNote);
        return builder.build();
    }
}
