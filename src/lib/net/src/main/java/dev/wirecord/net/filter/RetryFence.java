package dev.wirecord.net.filter;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.internal.fetch.TopicKey;
import dev.wirecord.record.Records;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the batches of one connection from overtaking a Produce request that the chain has told the client to retry. Once a
 * broker has stored a later batch of a partition, it rejects or drops the earlier sequence numbers. Only the retry itself shows
 * that the client has seen the error: any other request may have been in the socket before. Thread-safe.
 */
final class RetryFence {

    private record Batch(TopicKey topic, int partition, int headerHash) {}

    /** A request that the client has not retried yet. */
    private static final class Failure {

        private final int version;
        private final long size;
        private final Map<TopicKey, Map<Integer, Batch>> batches = new HashMap<>();

        Failure(int version, List<Batch> all, long size) {
            this.version = version;
            this.size = size;
            all.forEach(batch -> batches.computeIfAbsent(batch.topic(), topic -> new HashMap<>())
                    .put(batch.partition(), batch));
        }

        boolean isRetriedBy(List<Batch> request) {
            return request.stream().anyMatch(batch -> batch.equals(inPartitionOf(batch)));
        }

        boolean isOvertakenBy(int requestVersion, List<Batch> request) {
            // Another version may identify the same topic by its id in place of its name.
            return requestVersion != version || request.stream().anyMatch(batch -> inPartitionOf(batch) != null);
        }

        private @Nullable Batch inPartitionOf(Batch batch) {
            return batches.getOrDefault(batch.topic(), Map.of()).get(batch.partition());
        }
    }

    /** The header of a batch has its checksum, its producer and its sequence number. */
    private static final int HEADER_BYTES = 61;

    // Above either limit the next Produce request closes the connection, which is always safe.
    private static final int MAX_FAILURES = 16;
    private static final int MAX_RETAINED_BYTES = 256 * 1024;

    private static final int RETAINED_BYTES_PER_BATCH = 100;

    // Guarded by this.
    private final List<Failure> failures = new ArrayList<>();
    private boolean admitsNothing;

    private volatile boolean isRaised;

    /** Expects the retry of a client's request. */
    synchronized void raise(Request failed) {
        isRaised = true;
        List<Batch> batches = batchesOf(failed);
        if (batches == null) {
            admitsNothing = true;
            return;
        }
        long size = batches.stream()
                .mapToLong(
                        batch -> RETAINED_BYTES_PER_BATCH + batch.topic().name().length())
                .sum();
        long retained = failures.stream().mapToLong(failure -> failure.size).sum();
        if (failures.size() == MAX_FAILURES || retained + size > MAX_RETAINED_BYTES) {
            admitsNothing = true;
        } else {
            failures.add(new Failure(failed.apiVersion(), batches, size));
        }
    }

    /** Returns false if the connection must close in place of forwarding a request. */
    boolean admits(Request request) {
        return !isRaised || !request.isKafkaApi(ApiKeys.PRODUCE) || admitsProduce(request);
    }

    private synchronized boolean admitsProduce(Request produce) {
        List<Batch> batches = batchesOf(produce);
        if (admitsNothing || batches == null) {
            return false;
        }
        failures.removeIf(failure -> failure.isRetriedBy(batches));
        isRaised = !failures.isEmpty();
        return failures.stream().noneMatch(failure -> failure.isOvertakenBy(produce.apiVersion(), batches));
    }

    /** Returns null if the request cannot be decoded. */
    private static @Nullable List<Batch> batchesOf(Request produce) {
        try {
            return produce.catalogBody(ProduceRequest.class).topicData().stream()
                    .flatMap(topic -> topic.partitionData().stream()
                            .map(partition -> new Batch(
                                    new TopicKey(topic.name(), topic.topicId()),
                                    partition.index(),
                                    headerHash(partition.records()))))
                    .toList();
        } catch (KafkaCodecException e) {
            return null;
        }
    }

    private static int headerHash(@Nullable Records records) {
        return records == null
                ? 0
                : records.slice(0, Math.min(HEADER_BYTES, records.sizeInBytes()))
                        .buffer()
                        .hashCode();
    }
}
