package dev.wirecord.jmh.value;

import dev.wirecord.jmh.message.Draw;
import dev.wirecord.jmh.value.CommonEvents.Device;
import dev.wirecord.jmh.value.CommonEvents.Mesh;
import dev.wirecord.jmh.value.CommonEvents.Offer;
import dev.wirecord.jmh.value.CommonEvents.Place;
import dev.wirecord.jmh.value.CommonEvents.Post;
import dev.wirecord.jmh.value.CommonEvents.Product;
import dev.wirecord.jmh.value.CommonEvents.Resource;
import dev.wirecord.jmh.value.CommonEvents.Samples;
import dev.wirecord.jmh.value.CommonEvents.Tape;
import dev.wirecord.jmh.value.CommonEvents.Trade;
import dev.wirecord.jmh.value.CommonEvents.Vertex;
import dev.wirecord.jmh.value.CommonEvents.Visit;
import dev.wirecord.type.Float64List;
import dev.wirecord.type.Int32List;
import dev.wirecord.type.Int64List;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Generates the events of a {@link CommonShape}. Every instance for the same shape generates equal values. */
@NullMarked
final class CommonValues {

    private static final long START_MILLIS = 1_790_000_000_000L;

    private static final List<String> ENGLISH =
            List.of(("the of and a to in is that it for on with as was at by from this"
                            + " have not but they we about after again because before between could every first great house little"
                            + " market never number other people question really something through together water without world")
                    .split(" "));

    private final CommonShape shape;
    private final boolean usesWirecordLists;
    private final Random random = new Random(1);

    /**
     * Creates a generator.
     *
     * @param usesWirecordLists whether a decoded list of numbers has Wirecord's class; otherwise it is an {@code ArrayList}
     */
    CommonValues(CommonShape shape, boolean usesWirecordLists) {
        this.shape = shape;
        this.usesWirecordLists = usesWirecordLists;
    }

    Record next() {
        return switch (shape) {
            case NESTED -> visit();
            case PROSE -> new Post(id(), sentence(), prose());
            case CYRILLIC -> offer('\u0430', '\u044f', 20);
            case JAPANESE -> offer('\u3041', '\u3096', 10);
            case MAP -> resource();
            case URIS -> product();
            case FLOATS -> new Mesh(id(), records(i -> new Vertex(coordinate(), coordinate(), coordinate())));
            case INTEGERS -> new Tape(id(), records(this::trade));
            case NUMBER_LISTS -> samples();
        };
    }

    private Visit visit() {
        return new Visit(
                id(),
                "user-" + random.nextInt(999_999),
                random.nextInt(60_000),
                new Device(ascii(6), ascii(8), random.nextInt(320, 3_840), random.nextInt(480, 2_160)),
                new Place(ascii(2), ascii(10), random.nextDouble(-90, 90), random.nextDouble(-180, 180)));
    }

    private String prose() {
        int length = random.nextInt(1_500, 2_500);
        StringBuilder text = new StringBuilder();
        while (text.length() < length) {
            text.append(random.nextInt(8) == 0 ? '\u201c' + sentence() + '\u201d' : sentence())
                    .append(' ');
        }
        return text.toString();
    }

    private String sentence() {
        return random.ints(random.nextInt(6, 20), 0, ENGLISH.size())
                .mapToObj(ENGLISH::get)
                .collect(Collectors.joining(" ", "", "."));
    }

    private Offer offer(char first, char last, int meanLength) {
        return new Offer(
                ascii(10),
                text(first, last, 2 * meanLength),
                ascii(20),
                text(first, last, meanLength / 2),
                ascii(3),
                text(first, last, meanLength));
    }

    private Resource resource() {
        Map<String, String> labels = new HashMap<>();
        for (int size = random.nextInt(16, 25); labels.size() < size; ) {
            labels.put(ascii(10), ascii(14));
        }
        return new Resource(id(), labels);
    }

    private Product product() {
        String sku = ascii(10);
        return new Product(
                sku,
                sentence(),
                random.nextInt(99_999),
                URI.create("https://shop.example.com/" + ascii(24) + "/products/" + sku),
                URI.create("https://images.example.com/large/" + ascii(16) + ".jpg"),
                URI.create("https://shop.example.com/reviews/" + sku + "?page=" + random.nextInt(20)));
    }

    private <E> List<E> records(IntFunction<E> element) {
        return new ArrayList<>(Draw.list(random.nextInt(40, 61), element));
    }

    private float coordinate() {
        return random.nextFloat(-100, 100);
    }

    private Trade trade(int index) {
        return new Trade(START_MILLIS + 40L * index, random.nextInt(99_999), random.nextInt(1_000), random.nextInt(20));
    }

    private Samples samples() {
        int size = random.nextInt(160, 241);
        long[] times = random.longs(size, START_MILLIS, START_MILLIS + 1_000_000)
                .sorted()
                .toArray();
        double[] values = random.doubles(size, 0, 100).toArray();
        int[] counts = random.ints(size, 0, 1_000).toArray();
        return new Samples(
                id(),
                ofAnyClass(Int64List.of(times), Long[]::new),
                ofAnyClass(Float64List.of(values), Double[]::new),
                ofAnyClass(Int32List.of(counts), Integer[]::new));
    }

    private <E> List<E> ofAnyClass(List<E> decoded, IntFunction<E[]> newArray) {
        return switch (random.nextInt(4)) {
            case 0 -> new ArrayList<>(decoded);
            case 1 -> List.copyOf(decoded);
            case 2 -> Arrays.asList(decoded.toArray(newArray));
            default -> usesWirecordLists ? decoded : new ArrayList<>(decoded);
        };
    }

    private long id() {
        return random.nextInt(1 << 30);
    }

    private String ascii(int meanLength) {
        return text('a', 'z', meanLength);
    }

    private String text(char first, char last, int meanLength) {
        int length = meanLength + random.nextInt(-meanLength / 3, meanLength / 3 + 1);
        return new String(random.ints(length, first, last + 1).toArray(), 0, length);
    }
}
