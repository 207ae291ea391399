package dev.wirecord.net.filter;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.internal.fetch.TopicKey;
import dev.wirecord.record.Records;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the Produce requests of one connection from overtaking one that the chain has told the client to retry. Once a broker
 * has stored a later batch, it rejects or drops the earlier sequence numbers. Only the retry itself shows that the client has
 * seen the error: any other request may have been in the socket before. Thread-safe.
 */
final class RetryFence {

    private record Batch(TopicKey topic, int partition, int headerHash) {}

    /** The header of a batch has its checksum, its producer and its sequence number. */
    private static final int HEADER_BYTES = 61;

    /** A retry of other batches only closes the connection, so a few are enough. */
    private static final int MAX_BATCHES = 100;

    private volatile @Nullable Set<Batch> expected;

    /** Expects the retry of a client's request. */
    synchronized void raise(Request failed) {
        // After two failures, the retry of one does not show that the client has seen the other.
        expected = expected == null ? batchesOf(failed).limit(MAX_BATCHES).collect(Collectors.toSet()) : Set.of();
    }

    /** Returns false if the connection must close in place of forwarding a request. */
    boolean admits(Request request) {
        return expected == null || !request.isKafkaApi(ApiKeys.PRODUCE) || lower(request);
    }

    private synchronized boolean lower(Request produce) {
        Set<Batch> retries = expected;
        if (retries != null && batchesOf(produce).anyMatch(retries::contains)) {
            expected = null;
        }
        return expected == null;
    }

    private static Stream<Batch> batchesOf(Request produce) {
        try {
            return produce.catalogBody(ProduceRequest.class).topicData().stream()
                    .flatMap(topic -> topic.partitionData().stream()
                            .map(partition -> new Batch(
                                    new TopicKey(topic.name(), topic.topicId()),
                                    partition.index(),
                                    headerHash(partition.records()))));
        } catch (KafkaCodecException e) {
            return Stream.empty();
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
