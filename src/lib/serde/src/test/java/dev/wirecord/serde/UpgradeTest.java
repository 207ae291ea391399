package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.oracle.broker.SharedBroker;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes two instances of a Kafka Streams application and of a Spring listener through a rolling upgrade, on a real
 * broker. The generations of the record are compiled separately against one wire lock.
 */
@Tag("slow")
class UpgradeTest {

    static final String FIRST_ORDER = """
            @KafkaEvent(byName = false)
            public record Order(String customer, int quantity, Status status) {
                public enum Status { NEW, PAID }
            }
            """;

    private static final String OLD_ORDER = """
            @KafkaEvent(byName = false)
            public record Order(String customer, int quantity, OpenEnum<Status> status, TaggedFields unknown) {
                public enum Status { NEW, PAID }
            }
            """;

    private static final String NEW_ORDER = """
            @KafkaEvent(byName = false, versions = "1-2")
            public record Order(
                    String customer,
                    int quantity,
                    OpenEnum<Status> status,
                    @KafkaField(tag = 0) String coupon,
                    @KafkaField(versions = "2+") String note,
                    TaggedFields unknown) {
                public enum Status { NEW, PAID, SHIPPED }
            }
            """;

    private static final int ORDERS = 100;
    private static final int CUSTOMERS = 10;
    private static final int PAID = 1;
    private static final int SHIPPED = 2;

    private record Instance(ShopStreams streams, ShopListener listener) {}

    private final String bootstrapServers = SharedBroker.get().bootstrapServers();
    private final Map<String, Instance> running = new TreeMap<>();

    // What the applications must have written. Orders are of the new generation, which has every field.
    private final Map<String, Object> table = new TreeMap<>();
    private final Map<String, Object> largest = new TreeMap<>();
    private final Map<String, Integer> totals = new TreeMap<>();
    private final Set<String> forwarded = new TreeSet<>();
    private final Set<String> deadLetters = new TreeSet<>();
    private int address;
    private int quantity;

    @TempDir
    private Path directory;

    private Class<?> oldOrder;
    private Class<?> newOrder;
    private ShopTopics topics;
    private Producer<String, byte[]> producer;

    @BeforeEach
    void compileAndConnect() throws Exception {
        Path file = directory.resolve("wire.lock");
        String lock = "-Awirecord.lock=" + file;
        Generation.compile(directory.resolve("first"), "Order", FIRST_ORDER, lock);
        oldOrder = Generation.compile(directory.resolve("old"), "Order", OLD_ORDER, lock);
        Files.writeString(file, Files.readString(file).replace("as enum", "as enum fallback 1+"));
        newOrder = Generation.compile(directory.resolve("new"), "Order", NEW_ORDER, lock);
        topics = new ShopTopics(bootstrapServers);
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrapServers, "linger.ms", 0),
                new StringSerializer(),
                new ByteArraySerializer());
    }

    @AfterEach
    void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
        producer.close(Topics.TIMEOUT);
        topics.close();
    }

    @Test
    void nothingIsLostStuckOrDefaulted() throws Exception {
        start("a", oldOrder);
        start("b", oldOrder);
        moveCustomers();
        for (int id = 0; id < ORDERS; id++) {
            sendOld(id);
        }
        awaitResults("before the upgrade");

        // Both generations run. A third of the rows keep the state that the old one wrote.
        stop("a");
        start("a", newOrder);
        checkJoin("after the first restart");
        List<Integer> before = activity();
        sendUnreadable("0007 01");
        for (int id = 1; id + 1 < ORDERS; id += 3) {
            sendOld(id);
            sendNew(id + 1, "1-1", null);
        }
        assertThrows(SerializationException.class, () -> sendNew(0, "1-1", "too early"));
        awaitResults("with both generations");
        List<Integer> after = activity();
        for (int i = 0; i < before.size(); i++) {
            assertTrue(after.get(i) > before.get(i), "an instance was idle: " + before + ", then " + after);
        }
        checkJoin("with both generations");

        // As in a rollback, the old generation restores and continues what the new one wrote.
        stop("a");
        checkJoin("with only the old generation");

        start("a", newOrder);
        stop("b");
        start("b", newOrder);
        checkJoin("after all readers are upgraded");

        // The producer's ceiling is removed.
        sendUnreadable("0002 04616e");
        for (int id = 0; id < ORDERS; id += 4) {
            sendNew(id, "1+", "note " + id);
        }
        awaitResults("with version 2");
        checkJoin("with version 2");
    }

    private void start(String name, Class<?> orderType) throws Exception {
        ShopListener listener = new ShopListener(bootstrapServers, orderType);
        running.put(
                name, new Instance(new ShopStreams(bootstrapServers, orderType, directory.resolve(name)), listener));
        awaitRebalance();
    }

    private void stop(String name) {
        Instance instance = running.remove(name);
        instance.listener().close();
        instance.streams().close();
    }

    private void awaitRebalance() throws Exception {
        int share = ShopTopics.PARTITIONS / running.size();
        for (Instance instance : running.values()) {
            await("partitions of a Streams instance", (long) share, instance.streams()::assignedPartitions);
            await("partitions of a listener", share, instance.listener()::assignedPartitions);
        }
    }

    /** Returns how many records each instance has aggregated, joined and forwarded. */
    private List<Integer> activity() {
        return running.values().stream()
                .flatMap(instance -> Stream.of(
                        instance.streams().aggregated.get(),
                        instance.streams().joined.get(),
                        instance.listener().forwarded()))
                .toList();
    }

    private void sendOld(int id) throws Exception {
        quantity++;
        Object order = Generation.create(oldOrder, customer(id), quantity, status(oldOrder, PAID), TaggedFields.EMPTY);
        send(id, serialize(oldOrder, "1+", order), newOrder(id, PAID, null, null));
    }

    private void sendNew(int id, String versions, String note) throws Exception {
        quantity++;
        Object order = newOrder(id, SHIPPED, "coupon " + id, note);
        send(id, serialize(newOrder, versions, order), order);
    }

    private void send(int id, byte[] bytes, Object expected) throws Exception {
        String key = "order-" + id;
        Topics.send(producer, ShopTopics.ORDERS, key, bytes);
        table.put(key, expected);
        largest.put(customer(id), expected);
        totals.merge(customer(id), quantity, Integer::sum);
        (customer(id).equals(ShopListener.BLOCKED_CUSTOMER) ? deadLetters : forwarded)
                .add(ShopTopics.describe(key, bytes));
    }

    /** Sends to every partition, so that every instance gets the record. */
    private void sendUnreadable(String hex) throws Exception {
        byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
        for (int partition = 0; partition < ShopTopics.PARTITIONS; partition++) {
            String key = "unreadable-" + partition;
            producer.send(new ProducerRecord<>(ShopTopics.ORDERS, partition, key, bytes))
                    .get(Topics.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            deadLetters.add(ShopTopics.describe(key, bytes));
        }
    }

    private void moveCustomers() throws Exception {
        address++;
        for (int id = 0; id < CUSTOMERS; id++) {
            byte[] bytes = new StringSerializer().serialize(ShopTopics.ADDRESSES, "address " + address);
            Topics.send(producer, ShopTopics.ADDRESSES, customer(id), bytes);
        }
    }

    /** Changes only the right side of the join, so that Streams compares each stored order with its earlier hash. */
    private void checkJoin(String step) throws Exception {
        moveCustomers();
        awaitResults(step);
    }

    private void awaitResults(String step) throws Exception {
        WirecordDeserializer<?> orders = WirecordDeserializer.of(newOrder);
        await("table " + step, table, () -> topics.table(ShopStreams.TABLE, orders));
        await("largest orders " + step, largest, () -> topics.table(ShopStreams.LARGEST, orders));
        await("totals " + step, totals, () -> topics.table(ShopStreams.TOTALS, new IntegerDeserializer()));
        await("updated rows of the join " + step, (long) ORDERS, this::currentJoinedRows);
        await("dead letters " + step, deadLetters, () -> topics.contents(ShopTopics.DEAD_LETTERS));
        await("forwarded orders " + step, forwarded, () -> topics.contents(ShopTopics.FORWARDED));
        await("lag of the listener " + step, 0L, () -> topics.lag(ShopListener.GROUP));
        // Streams processes at least once, so a restart before the commit could count an order twice.
        await("lag of Streams " + step, 0L, () -> topics.lag(ShopStreams.GROUP));
    }

    private long currentJoinedRows() {
        Map<String, String> joined = topics.table(ShopTopics.JOINED, new StringDeserializer());
        return table.entrySet().stream()
                .filter(row -> (Generation.get(row.getValue(), "quantity") + " to address " + address)
                        .equals(joined.get(row.getKey())))
                .count();
    }

    private void await(String what, Object expected, Callable<?> actual) throws Exception {
        long deadline = System.nanoTime() + Topics.TIMEOUT.toNanos();
        Object seen = actual.call();
        while (!expected.equals(seen) && System.nanoTime() - deadline < 0) {
            running.values().forEach(instance -> instance.streams().requireAlive());
            topics.poll();
            seen = actual.call();
        }
        assertEquals(expected, seen, what);
    }

    private Object newOrder(int id, int status, String coupon, String note) throws ReflectiveOperationException {
        return Generation.create(
                newOrder, customer(id), quantity, status(newOrder, status), coupon, note, TaggedFields.EMPTY);
    }

    private static Object status(Class<?> orderType, int index) throws ReflectiveOperationException {
        Object constant = orderType.getClasses()[0].getEnumConstants()[index];
        return OpenEnum.class.getMethod("of", Enum.class).invoke(null, constant);
    }

    private static String customer(int id) {
        return "customer-" + id % CUSTOMERS;
    }

    private static <T> byte[] serialize(Class<T> orderType, String versions, Object order) {
        return WirecordSerializer.of(orderType, versions).serialize(ShopTopics.ORDERS, orderType.cast(order));
    }
}
