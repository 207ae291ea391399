package dev.wirecord.net;

import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.ClusterLock;
import dev.wirecord.net.mock.log.CommittedCounter;
import dev.wirecord.net.mock.log.CommittedRecords;
import dev.wirecord.net.mock.log.PartitionLog;
import dev.wirecord.net.mock.log.Slice;
import dev.wirecord.net.mock.topic.KeyPartitioner;
import dev.wirecord.net.mock.topic.Partition;
import dev.wirecord.net.mock.topic.Placement;
import dev.wirecord.net.mock.topic.Topic;
import dev.wirecord.net.mock.topic.Topics;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.RecordHeader;
import dev.wirecord.record.Records;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A topic of a {@link MockBroker}, for writing and reading records without a client.
 *
 * <pre>{@code
 * kafka.topic("orders").produce("17", "two apples");
 * List<MockRecord> produced = kafka.topic("invoices").await(1, Duration.ofSeconds(10));
 * }</pre>
 *
 * <p>In strict mode, {@code produce} and {@code add} write to the leader like a producer with {@code acks=1}, or to the
 * last leader if there is none. Reads see only the records below the high watermark.
 */
@SuppressWarnings("exports") // callers do not need JSpecify
public final class MockTopic {

    /** As in CreateTopics. */
    private static final int DEFAULT_PARTITIONS = -1;

    private final String name;
    private final Topics topics;
    private final Placement placement;
    private final Clock clock;
    private final ClusterLock lock;
    private final Exchanges exchanges;

    MockTopic(String name, Topics topics, Placement placement, Clock clock, ClusterLock lock, Exchanges exchanges) {
        this.name = name;
        this.topics = topics;
        this.placement = placement;
        this.clock = clock;
        this.lock = lock;
        this.exchanges = exchanges;
    }

    /** Returns the topic name. */
    public String name() {
        return name;
    }

    /**
     * Creates the topic.
     *
     * @throws IllegalArgumentException if it already exists
     */
    public MockTopic create(int partitions) {
        return create(partitions, Map.of());
    }

    /**
     * Creates the topic with configs.
     *
     * @param options the topic configs that override the defaults, such as {@code cleanup.policy}
     * @throws IllegalArgumentException if the topic already exists, or a config is invalid
     */
    public MockTopic create(int partitions, Map<String, String> options) {
        // The map may be user code, so it is read before taking the lock.
        Map<String, String> configs = new LinkedHashMap<>(options);
        lock.run(() -> accept(() -> topics.create(name, placement.spread(partitions), configs)));
        return this;
    }

    /** Returns whether the topic exists. Adding records also creates it. */
    public boolean exists() {
        return lock.call(() -> topics.find(name).isPresent());
    }

    /**
     * Adds a record to the partition that the Java producer chooses for its key, or to partition 0 if the key is null. Key and
     * value are text in UTF-8, and a null value is a tombstone.
     *
     * @throws IllegalArgumentException if a broker would reject the record or the topic name
     */
    public MockTopic produce(@Nullable String key, @Nullable String value) {
        return produce(bytes(key), bytes(value));
    }

    /** Adds a record as {@link #produce(String, String)} does, with headers in UTF-8 in the order of the map. */
    public MockTopic produce(@Nullable String key, @Nullable String value, Map<String, String> headers) {
        List<RecordHeader> list = new ArrayList<>();
        headers.forEach((header, text) -> list.add(RecordHeader.of(header, bytes(text))));
        return produce(now(), bytes(key), bytes(value), list);
    }

    /** Adds a record as {@link #produce(String, String)} does, with a timestamp other than the cluster's time. */
    public MockTopic produce(Instant timestamp, @Nullable String key, @Nullable String value) {
        return produce(timestamp, bytes(key), bytes(value), List.of());
    }

    /** Adds a record as {@link #produce(String, String)} does, with the version-prefixed value that {@code WirecordSerializer} writes. */
    public <T> MockTopic produce(@Nullable String key, @Nullable T value, VersionedCodec<T> codec) {
        return produce(bytes(key), value == null ? null : codec.codec().encodeWithVersion(value, codec.version()));
    }

    /** Adds a record as {@link #produce(String, String)} does, with serialized key and value. */
    public MockTopic produce(byte @Nullable [] key, byte @Nullable [] value) {
        return produce(now(), key, value, List.of());
    }

    /** Adds a record as {@link #produce(String, String)} does, with all of its parts. */
    public MockTopic produce(
            Instant timestamp, byte @Nullable [] key, byte @Nullable [] value, List<RecordHeader> headers) {
        Records batch = batch(timestamp, key, value, headers);
        return lock.call(() -> {
            if (!exists()) {
                // Unlike append, this validates the name. No client could read a topic with an invalid one.
                create(DEFAULT_PARTITIONS);
            }
            return append(batch, partitions -> key == null ? 0 : KeyPartitioner.partition(key, partitions));
        });
    }

    /** Adds a record without a key to partition 0. Its value is text in UTF-8, or null for a tombstone. */
    public MockTopic add(@Nullable String value) {
        return add(0, null, value);
    }

    /** Adds a record to partition 0, whatever its key. Key and value are text in UTF-8, and a null value is a tombstone. */
    public MockTopic add(@Nullable String key, @Nullable String value) {
        return add(0, key, value);
    }

    /** Adds a record to a partition. Key and value are text in UTF-8, and a null value is a tombstone. */
    public MockTopic add(int partition, @Nullable String key, @Nullable String value) {
        return add(partition, batch(now(), bytes(key), bytes(value), List.of()));
    }

    private Instant now() {
        return Instant.ofEpochMilli(lock.call(clock::millis));
    }

    private static Records batch(
            Instant timestamp, byte @Nullable [] key, byte @Nullable [] value, List<RecordHeader> headers) {
        if (timestamp.isBefore(Instant.EPOCH)) {
            throw new IllegalArgumentException("timestamp must not be before 1970, but was " + timestamp);
        }
        return new RecordBatchBuilder()
                .append(timestamp.toEpochMilli(), key, value, headers)
                .build();
    }

    private static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Adds a batch to a partition, keeping its timestamps, headers and compression.
     *
     * @throws IllegalArgumentException if the partition does not exist, or a broker would reject the batch
     */
    public MockTopic add(int partition, Records batch) {
        return append(batch, partitions -> partition);
    }

    private MockTopic append(Records batch, IntUnaryOperator partitioner) {
        lock.run(() -> {
            Topic topic = topics.findOrCreate(name, placement);
            Partition target =
                    partition(topic, partitioner.applyAsInt(topic.partitions().size()));
            accept(() -> target.log().append(batch, topic.settings(target), clock.millis()));
            target.changed();
        });
        return this;
    }

    private Topic require() {
        return topics.find(name)
                .orElseThrow(() -> new IllegalArgumentException("Topic \"" + name + "\" does not exist."));
    }

    private static Partition partition(Topic topic, int partition) {
        return topic.partition(partition)
                .orElseThrow(() -> new IllegalArgumentException(
                        "partition must be from 0 to " + (topic.partitions().size() - 1) + " for topic \""
                                + topic.name() + "\", but was " + partition));
    }

    private static void accept(Runnable change) {
        try {
            change.run();
        } catch (ApiErrorException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Returns the records visible with {@code isolation.level=read_committed}, ordered by partition and offset; empty
     * if the topic does not exist.
     *
     * @throws dev.wirecord.error.MissingLibraryException if the library for the records' compression type is missing
     */
    public List<MockRecord> records() {
        exchanges.beforeRead();
        return currentRecords();
    }

    private Stream<PartitionLog> logs() {
        return topics.find(name).map(Topic::partitions).orElse(List.of()).stream()
                .map(Partition::log);
    }

    private List<MockRecord> currentRecords() {
        List<Slice> snapshots =
                lock.call(() -> logs().map(CommittedRecords::snapshot).toList());
        List<MockRecord> records = new ArrayList<>();
        for (int partition = 0; partition < snapshots.size(); partition++) {
            for (Record record : CommittedRecords.of(snapshots.get(partition))) {
                records.add(new MockRecord(partition, record));
            }
        }
        return records;
    }

    /**
     * Waits until the topic has at least {@code count} records, and returns all of them.
     *
     * @throws AssertionError if the timeout expires first
     */
    public List<MockRecord> await(int count, Duration limit) {
        CommittedCounter counter = new CommittedCounter();
        if (!exchanges.await(
                () -> lock.call(() -> logs().mapToLong(counter::count).sum() >= count), limit)) {
            throw new AssertionError(
                    "Expected " + count + " records in topic \"" + name + "\" within " + Deadline.seconds(limit)
                            + ", but found " + currentRecords().size() + ".");
        }
        return records();
    }

    /** Returns the broker id of a partition's leader, or -1 if no running replica may lead. */
    public int leader(int partition) {
        return lock.call(() -> partition(require(), partition).leader().broker());
    }

    /**
     * Makes another broker the leader of a partition. Requests to the previous leader get NOT_LEADER_OR_FOLLOWER, except
     * for those that a follower serves.
     *
     * <p>With a stopped broker, the partition is unavailable. In strict mode, stop its replicas instead.
     *
     * @throws IllegalArgumentException if the partition does not exist, or the broker is not one of its replicas or, in strict mode, is not in sync
     */
    public void moveLeader(int partition, int broker) {
        lock.run(() -> partition(require(), partition).moveTo(broker));
    }
}
