package dev.wirecord.net;

import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.ClusterLock;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.net.mock.log.CommittedRecords;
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
import org.jspecify.annotations.Nullable;

/**
 * A topic of a {@link MockBroker}, for a test that puts records into it or reads what was produced, without a client.
 *
 * <pre>{@code
 * kafka.topic("orders").produce("17", "two apples");
 * List<MockRecord> produced = kafka.topic("invoices").await(1, Duration.ofSeconds(10));
 * }</pre>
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

    /** Its name. */
    public String name() {
        return name;
    }

    /**
     * Creates the topic.
     *
     * @throws IllegalArgumentException when there is one of that name
     */
    public MockTopic create(int partitions) {
        return create(partitions, Map.of());
    }

    /**
     * Creates the topic.
     *
     * @param options its configuration, such as {@code cleanup.policy}, as far as it is not the default
     * @throws IllegalArgumentException when there is one of that name, or the configuration is wrong
     */
    public MockTopic create(int partitions, Map<String, String> options) {
        // The map may be user code, so it is read before taking the lock.
        Map<String, String> configs = new LinkedHashMap<>(options);
        lock.run(() -> accept(() -> topics.create(name, placement.spread(partitions), configs)));
        return this;
    }

    /** Whether it exists. Adding records creates it, too. */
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
     * Adds a batch to a partition, with the timestamps, headers and compression that it has.
     *
     * @throws IllegalArgumentException when the topic does not have that partition, or a broker would not accept the batch
     */
    public MockTopic add(int partition, Records batch) {
        return append(batch, partitions -> partition);
    }

    private MockTopic append(Records batch, IntUnaryOperator partitioner) {
        lock.run(() -> {
            Topic topic = topics.findOrCreate(name, placement);
            Partition target =
                    partition(topic, partitioner.applyAsInt(topic.partitions().size()));
            accept(() -> target.log().append(batch, topic.settings(), clock.millis()));
            target.changed();
        });
        return this;
    }

    private Topic require() {
        return topics.find(name).orElseThrow(() -> new IllegalArgumentException("Topic \"" + name + "\" does not exist."));
    }

    private static Partition partition(Topic topic, int partition) {
        return topic.partition(partition)
                .orElseThrow(() -> new IllegalArgumentException("partition must be from 0 to " + (topic.partitions().size() - 1) + " for topic \"" + topic.name() + "\", but was " + partition));
    }

    private static void accept(Runnable change) {
        try {
            change.run();
        } catch (Refusal e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * What consumers get that read only committed records, by partition and offset; nothing when there is no such topic.
     *
     * @throws dev.wirecord.error.MissingLibraryException when records are compressed and the library is missing
     */
    public List<MockRecord> records() {
        List<Slice> snapshots = lock.call(() -> topics.find(name).map(Topic::partitions).orElse(List.of()).stream()
                .map(partition -> CommittedRecords.snapshot(partition.log()))
                .toList());
        List<MockRecord> records = new ArrayList<>();
        for (int partition = 0; partition < snapshots.size(); partition++) {
            for (Record record : CommittedRecords.of(snapshots.get(partition))) {
                records.add(new MockRecord(partition, record));
            }
        }
        return records;
    }

    /**
     * Waits until clients have produced so many records, and returns all that there are.
     *
     * @throws AssertionError when there are fewer in time
     */
    public List<MockRecord> await(int count, Duration limit) {
        if (!exchanges.await(() -> records().size() >= count, limit)) {
            throw new AssertionError("Expected " + count + " records in topic \"" + name + "\" within " + Deadline.seconds(limit) + ", but found " + records().size() + ".");
        }
        return records();
    }

    /** The id of the broker that leads a partition; -1 when none of those that have it runs. */
    public int leader(int partition) {
        return lock.call(() -> partition(require(), partition).leader().broker());
    }

    /**
     * Makes another broker the leader of a partition. Clients that ask the old one get NOT_LEADER_OR_FOLLOWER.
     *
     * @throws IllegalArgumentException when there is no such partition, or the broker does not have it
     */
    public void moveLeader(int partition, int broker) {
        lock.run(() -> partition(require(), partition).moveTo(broker));
    }
}
