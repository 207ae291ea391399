package dev.wirecord.jmh.value;

import dev.wirecord.jmh.value.sbe.ArticleDecoder;
import dev.wirecord.jmh.value.sbe.ArticleEncoder;
import dev.wirecord.jmh.value.sbe.ClickDecoder;
import dev.wirecord.jmh.value.sbe.ClickEncoder;
import dev.wirecord.jmh.value.sbe.MessageHeaderDecoder;
import dev.wirecord.jmh.value.sbe.MessageHeaderEncoder;
import dev.wirecord.jmh.value.sbe.OrderDecoder;
import dev.wirecord.jmh.value.sbe.OrderEncoder;
import dev.wirecord.jmh.value.sbe.RichDecoder;
import dev.wirecord.jmh.value.sbe.RichEncoder;
import dev.wirecord.jmh.value.sbe.SeriesDecoder;
import dev.wirecord.jmh.value.sbe.SeriesEncoder;
import dev.wirecord.jmh.value.sbe.TickDecoder;
import dev.wirecord.jmh.value.sbe.TickEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Simple Binary Encoding (SBE), from and to the application's records, with reused flyweights and a reused output buffer.
 * Deserializing reads every field, although SBE's users can read single fields in place.
 */
public final class SbeFormats {

    private static final Rich.Status[] STATUSES = Rich.Status.values();

    private final UnsafeBuffer out = new UnsafeBuffer(new byte[16_384]);
    private final UnsafeBuffer in = new UnsafeBuffer(new byte[0]);
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
    private final TickEncoder tickEncoder = new TickEncoder();
    private final TickDecoder tickDecoder = new TickDecoder();
    private final ClickEncoder clickEncoder = new ClickEncoder();
    private final ClickDecoder clickDecoder = new ClickDecoder();
    private final OrderEncoder orderEncoder = new OrderEncoder();
    private final OrderDecoder orderDecoder = new OrderDecoder();
    private final ArticleEncoder articleEncoder = new ArticleEncoder();
    private final ArticleDecoder articleDecoder = new ArticleDecoder();
    private final SeriesEncoder seriesEncoder = new SeriesEncoder();
    private final SeriesDecoder seriesDecoder = new SeriesDecoder();
    private final RichEncoder richEncoder = new RichEncoder();
    private final RichDecoder richDecoder = new RichDecoder();

    private SbeFormats() {}

    /** Returns the format for a shape. */
    public static Format<?> of(Shape shape) {
        SbeFormats sbe = new SbeFormats();
        return switch (shape) {
            case TICK -> sbe.format(shape, Tick.class, sbe::writeTick, sbe::readTick);
            case CLICK -> sbe.format(shape, Click.class, sbe::writeClick, sbe::readClick);
            case ORDER -> sbe.format(shape, Order.class, sbe::writeOrder, sbe::readOrder);
            case ASCII, LATIN, CYRILLIC -> sbe.format(shape, Article.class, sbe::writeArticle, sbe::readArticle);
            case SERIES -> sbe.format(shape, Series.class, sbe::writeSeries, sbe::readSeries);
            case RICH -> sbe.format(shape, Rich.class, sbe::writeRich, sbe::readRich);
        };
    }

    /** Returns a format whose {@code write} fills {@link #out} and returns the length, and whose {@code read} reads {@link #in}. */
    private <T> Format<T> format(Shape shape, Class<T> type, ToIntFunction<T> write, Supplier<T> read) {
        return new Format<>(
                shape,
                type,
                (topic, value) -> Arrays.copyOf(out.byteArray(), write.applyAsInt(value)),
                (topic, bytes) -> {
                    in.wrap(bytes);
                    return read.get();
                },
                Function.identity());
    }

    private int writeTick(Tick tick) {
        return tickEncoder
                .wrapAndApplyHeader(out, 0, headerEncoder)
                .instrument(tick.instrument())
                .time(tick.time())
                .price(tick.price())
                .quantity(tick.quantity())
                .buy(flag(tick.buy()))
                .limit();
    }

    private Tick readTick() {
        TickDecoder tick = tickDecoder.wrapAndApplyHeader(in, 0, headerDecoder);
        return new Tick(tick.instrument(), tick.time(), tick.price(), tick.quantity(), tick.buy() != 0);
    }

    private int writeClick(Click click) {
        return clickEncoder
                .wrapAndApplyHeader(out, 0, headerEncoder)
                .id(click.id())
                .time(click.time())
                .kind(click.kind())
                .user(click.user())
                .page(click.page())
                .limit();
    }

    private Click readClick() {
        ClickDecoder click = clickDecoder.wrapAndApplyHeader(in, 0, headerDecoder);
        return new Click(click.id(), click.time(), click.kind(), click.user(), click.page());
    }

    private int writeOrder(Order order) {
        orderEncoder.wrapAndApplyHeader(out, 0, headerEncoder).id(order.id()).time(order.time());
        OrderEncoder.LinesEncoder lines = orderEncoder.linesCount(order.lines().size());
        for (Order.Line line : order.lines()) {
            lines.next().quantity(line.count()).cents(line.cents()).sku(line.sku());
        }
        return orderEncoder.customer(order.customer()).limit();
    }

    private Order readOrder() {
        OrderDecoder order = orderDecoder.wrapAndApplyHeader(in, 0, headerDecoder);
        OrderDecoder.LinesDecoder group = order.lines();
        List<Order.Line> lines = new ArrayList<>(group.count());
        for (OrderDecoder.LinesDecoder line : group) {
            lines.add(new Order.Line(line.sku(), line.quantity(), line.cents()));
        }
        return new Order(order.id(), order.customer(), order.time(), lines);
    }

    private int writeArticle(Article article) {
        return articleEncoder
                .wrapAndApplyHeader(out, 0, headerEncoder)
                .id(article.id())
                .title(article.title())
                .summary(article.summary())
                .body(article.body())
                .limit();
    }

    private Article readArticle() {
        ArticleDecoder article = articleDecoder.wrapAndApplyHeader(in, 0, headerDecoder);
        return new Article(article.id(), article.title(), article.summary(), article.body());
    }

    private int writeSeries(Series series) {
        long[] times = series.times();
        double[] values = series.values();
        SeriesEncoder.PointsEncoder points = seriesEncoder
                .wrapAndApplyHeader(out, 0, headerEncoder)
                .id(series.id())
                .pointsCount(times.length);
        for (int i = 0; i < times.length; i++) {
            points.next().time(times[i]).value(values[i]);
        }
        return seriesEncoder.limit();
    }

    private Series readSeries() {
        SeriesDecoder series = seriesDecoder.wrapAndApplyHeader(in, 0, headerDecoder);
        SeriesDecoder.PointsDecoder points = series.points();
        long[] times = new long[points.count()];
        double[] values = new double[times.length];
        for (int i = 0; i < times.length; i++) {
            times[i] = points.next().time();
            values[i] = points.value();
        }
        return new Series(series.id(), times, values);
    }

    @SuppressWarnings("EnumOrdinal") // readRich uses the same order.
    private int writeRich(Rich rich) {
        richEncoder
                .wrapAndApplyHeader(out, 0, headerEncoder)
                .id(rich.id())
                .created(rich.created().toEpochMilli())
                .status((byte) rich.status().ordinal())
                .hasNote(flag(rich.note().isPresent()));
        RichEncoder.LabelsEncoder labels = richEncoder.labelsCount(rich.labels().size());
        for (Map.Entry<String, String> label : rich.labels().entrySet()) {
            labels.next().key(label.getKey()).value(label.getValue());
        }
        return richEncoder.note(rich.note().orElse("")).limit();
    }

    private Rich readRich() {
        RichDecoder rich = richDecoder.wrapAndApplyHeader(in, 0, headerDecoder);
        Map<String, String> labels = new HashMap<>();
        for (RichDecoder.LabelsDecoder label : rich.labels()) {
            labels.put(label.key(), label.value());
        }
        Optional<String> note = rich.hasNote() != 0 ? Optional.of(rich.note()) : Optional.empty();
        return new Rich(rich.id(), STATUSES[rich.status()], Instant.ofEpochMilli(rich.created()), note, labels);
    }

    private static byte flag(boolean value) {
        return (byte) (value ? 1 : 0);
    }
}
