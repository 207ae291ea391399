package dev.wirecord.net;

import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.ClusterLock;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.net.mock.log.CommittedRecords;
import dev.wirecord.net.mock.log.Slice;
import dev.wirecord.net.mock.topic.Partition;
import dev.wirecord.net.mock.topic.Placement;
import dev.wirecord.net.mock.topic.Topic;
import dev.wirecord.net.mock.topic.Topics;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A topic of a {@link MockBroker}, for a test that puts records into it or reads what was produced, without a client.
 *
 * <pre>{@code
 * kafka.topic("orders").add("17", "two apples");
 * List<MockRecord> produced = kafka.topic("invoices").await(1, Duration.ofSeconds(10));
 * }</pre>
 */
public final class MockTopic {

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

    /** Adds a record without a key to partition 0. Its value is text in UTF-8. */
    public MockTopic add(String value) {
        return add(
                0,
                new RecordBatchBuilder()
                        .append(lock.call(clock::millis), null, bytes(value))
                        .build());
    }

    /** Adds a record to partition 0. Key and value are text in UTF-8. */
    public MockTopic add(String key, String value) {
        return add(0, key, value);
    }

    /** Adds a record to a partition. Key and value are text in UTF-8. */
    public MockTopic add(int partition, String key, String value) {
        return add(
                partition,
                new RecordBatchBuilder()
                        .append(lock.call(clock::millis), bytes(key), bytes(value))
                        .build());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Adds a batch to a partition, with the timestamps, headers and compression that it has.
     *
     * @throws IllegalArgumentException when the topic does not have that partition, or a broker would not accept the batch
     */
    public MockTopic add(int partition, Records batch) {
        lock.run(() -> {
            Topic topic = topics.findOrCreate(name, placement);
            Partition target = partition(topic, partition);
            accept(() -> target.log().append(batch, topic.settings(), clock.millis()));
            target.changed();
        });
        return this;
    }

    private Topic require() {
        return topics.find(name).orElseThrow(() -> new IllegalArgumentException("There is no topic \"" + name + "\"."));
    }

    private static Partition partition(Topic topic, int partition) {
        return topic.partition(partition)
                .orElseThrow(() -> new IllegalArgumentException("The topic \"" + topic.name() + "\" has "
                        + topic.partitions().size() + " partitions, and " + partition + " is none of them."));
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
            throw new AssertionError("The topic \"" + name + "\" has "
                    + records().size() + " records after " + Deadline.seconds(limit) + ", and not " + count + ".");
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
