package dev.wirecord.junit;

import dev.wirecord.junit.incidents.ApplicationClients;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;

/** A consumer that queues its records, and processes one between two polls. */
final class QueueingService implements ConsumerRebalanceListener {

    enum Bug {
        NONE,
        COMMITS_POSITION_ON_REVOCATION,
        DROPS_KEPT_RECORDS,
        RESUMES_FROM_STALE_OFFSET
    }

    private static final Duration POLL = Duration.ofMillis(40);

    final List<String> processed = new CopyOnWriteArrayList<>();

    /** The number of assigned partitions, after each change. */
    final List<Integer> assignments = new CopyOnWriteArrayList<>();

    private final Bug bug;
    private final boolean waitsForRevocation;
    private final KafkaConsumer<String, String> consumer;
    private final Deque<ConsumerRecord<String, String>> queue = new ArrayDeque<>();
    private final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    private final Thread thread = new Thread(this::run);
    private volatile boolean isRunning = true;
    private boolean wasRevoked;

    /**
     * Creates the service.
     *
     * @param waitsForRevocation whether to keep the first records queued until the first revocation
     */
    QueueingService(String address, Map<String, ?> config, Bug bug, boolean waitsForRevocation) {
        this.bug = bug;
        this.waitsForRevocation = waitsForRevocation;
        this.consumer = ApplicationClients.consumer(address, config);
    }

    void start() {
        thread.start();
    }

    void stop() throws InterruptedException {
        isRunning = false;
        thread.join();
    }

    private void run() {
        try (consumer) {
            consumer.subscribe(List.of("orders"), this);
            while (isRunning) {
                consumer.poll(POLL).forEach(queue::add);
                if (!queue.isEmpty() && (!waitsForRevocation || wasRevoked)) {
                    process(queue.remove());
                }
            }
        }
    }

    private void process(ConsumerRecord<String, String> record) {
        processed.add(record.value());
        offsets.put(partition(record), new OffsetAndMetadata(record.offset() + 1));
        if (queue.isEmpty()) {
            try {
                consumer.commitSync();
            } catch (CommitFailedException | RebalanceInProgressException ignored) {
                // The next commit covers these records.
            }
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        int count = consumer.assignment().size();
        // With the consumer protocol, the first assignment is empty if it arrives before the topic's metadata.
        if (count != (assignments.isEmpty() ? 0 : assignments.get(assignments.size() - 1))) {
            assignments.add(count);
        }
        if (bug == Bug.RESUMES_FROM_STALE_OFFSET) {
            partitions.forEach(each -> consumer.seek(each, offsets.getOrDefault(each, new OffsetAndMetadata(0))));
        }
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        wasRevoked = true;
        queue.removeIf(record -> bug == Bug.DROPS_KEPT_RECORDS || partitions.contains(partition(record)));
        if (bug == Bug.COMMITS_POSITION_ON_REVOCATION) {
            consumer.commitSync();
        } else {
            Map<TopicPartition, OffsetAndMetadata> revoked = new HashMap<>(offsets);
            revoked.keySet().retainAll(partitions);
            consumer.commitSync(revoked);
        }
    }

    private static TopicPartition partition(ConsumerRecord<String, String> record) {
        return new TopicPartition(record.topic(), record.partition());
    }
}
