package dev.wirecord.net.filter;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.net.filter.ProduceWalk.Batch;
import dev.wirecord.net.filter.ProduceWalk.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the batches of one connection from being stored ahead of an earlier one that the producer will retry. Thread-safe.
 *
 * <p>A broker enforces that by sequence number, but accepts any sequence number from a producer that it does not know in the
 * partition. So until the broker has acknowledged a batch, the partition's next batch waits for the response. After any error
 * in the response that the client gets, a batch with a later sequence number closes the connection. The error code does not
 * matter: clients retry different ones, and a producer that gives up starts a new epoch.
 *
 * <p>A retriable error that does not come from the broker has the same effect for every producer. Without idempotence the broker
 * checks nothing, and its OUT_OF_ORDER_SEQUENCE_NUMBER makes librdkafka abort a transaction. For that reason, too, the connection
 * closes instead of returning this error. Every client then resends its in-flight batches.
 */
final class ProduceOrder {

    /** Brokers forget a producer after {@code producer.id.expiration.ms}, one day by default. */
    private static final long KNOWN_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A larger request counts as one for all partitions. More known partitions are forgotten, which only costs waiting. */
    static final int MAX_PARTITIONS = 10_000;

    /** Above it, the next Produce request closes the connection, which is always safe. */
    private static final int MAX_FAILED_BYTES = 256 * 1024;

    private static final int BYTES_PER_FAILURE = 150;

    private final LongSupplier nanoTime;

    // Guarded by this, as are the mutable fields of the tickets.

    /** The producer id that the broker has acknowledged in each partition. */
    private final Map<Partition, Long> known = new HashMap<>();

    /** The batch whose retry must come before later ones. */
    private final Map<Partition, Batch> failed = new HashMap<>();

    /** The in-flight requests whose responses decide about later batches. */
    private final List<Ticket> undecided = new ArrayList<>();

    private long knownSince;
    private int failedBytes;
    private int failedVersion;
    private boolean admitsNothing;

    ProduceOrder(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Reads a client's Produce request. A malformed one has no batches: the broker or a filter rejects it. */
    Ticket ticket(Request produce) {
        Ticket ticket = new Ticket(produce);
        try {
            ProduceWalk.forEachBatch(produce, ticket::add);
        } catch (KafkaCodecException e) {
            ticket.batches.clear();
        }
        return ticket;
    }

    /** Returns whether a batch of a failed one's producer must not be stored before the retry. */
    private static boolean overtakes(Batch batch, Batch failure) {
        if (!batch.isIdempotent()) {
            return batch.checksum() != failure.checksum();
        }
        // Sequence numbers wrap around from Integer.MAX_VALUE to 0.
        int distance = (batch.baseSequence() - failure.baseSequence()) & Integer.MAX_VALUE;
        return distance > 0 && distance < Integer.MAX_VALUE / 2;
    }

    /** Returns false if a batch would overtake a failed one, and forgets the failure at its retry or a new epoch. */
    private boolean passes(Batch batch) {
        Batch failure = failed.get(batch.partition());
        if (failure == null) {
            return true;
        }
        boolean isSameEpoch = batch.producerId() == failure.producerId() && batch.epoch() == failure.epoch();
        if (isSameEpoch && overtakes(batch, failure)) {
            return false;
        }
        // The first part of a split batch keeps its base sequence.
        if (!isSameEpoch || batch.baseSequence() == failure.baseSequence()) {
            failed.remove(batch.partition());
            failedBytes -= sizeOf(failure);
        }
        return true;
    }

    private void fail(Batch batch, int version) {
        if (failedBytes + sizeOf(batch) > MAX_FAILED_BYTES) {
            admitsNothing = true;
        } else if (failed.put(batch.partition(), batch) == null) {
            failedBytes += sizeOf(batch);
        }
        failedVersion = version;
    }

    private static int sizeOf(Batch batch) {
        return BYTES_PER_FAILURE + batch.partition().topic().name().length();
    }

    private boolean isFirst(Batch batch) {
        Long producerId = known.get(batch.partition());
        return batch.isIdempotent() && (producerId == null || producerId != batch.producerId());
    }

    private void acknowledge(Batch batch) {
        if (known.size() == MAX_PARTITIONS) {
            known.clear();
        }
        if (known.isEmpty()) {
            knownSince = nanoTime.getAsLong();
        }
        known.put(batch.partition(), batch.producerId());
    }

    /** The place of one Produce request in the order. */
    final class Ticket {

        private final Request request;
        private final List<Batch> batches = new ArrayList<>(1);
        private final CompletableFuture<Void> decided = new CompletableFuture<>();

        /** The batches that later ones of their partitions wait for. */
        private Map<Partition, Batch> awaited = Map.of();

        private boolean isOversized;
        private boolean failsInPart;
        private boolean isRecorded;

        private Ticket(Request request) {
            this.request = request;
        }

        private void add(Batch batch) {
            isOversized |= batches.size() == MAX_PARTITIONS;
            if (!isOversized) {
                batches.add(batch);
            }
        }

        /** Returns a stage to wait for before calling this method again, or null if {@link #admit} can decide. */
        @Nullable CompletionStage<Void> blocker() {
            synchronized (ProduceOrder.this) {
                for (Ticket earlier : undecided) {
                    if (mayShareAnyPartition(earlier.request.apiVersion())
                            || earlier.isOversized
                            || batches.stream().anyMatch(batch -> earlier.awaited.containsKey(batch.partition()))) {
                        return earlier.decided;
                    }
                }
                return null;
            }
        }

        /** Returns whether the partitions cannot be compared. Another version may identify a topic by id in place of its name. */
        private boolean mayShareAnyPartition(int otherVersion) {
            return isOversized || request.apiVersion() != otherVersion;
        }

        /** Returns false if the connection must close in place of forwarding the request. */
        boolean admit() {
            synchronized (ProduceOrder.this) {
                if (admitsNothing || (!failed.isEmpty() && mayShareAnyPartition(failedVersion))) {
                    return false;
                }
                if (!known.isEmpty() && nanoTime.getAsLong() - knownSince > KNOWN_NANOS) {
                    known.clear();
                }
                for (Batch batch : batches) {
                    if (!passes(batch)) {
                        return false;
                    }
                }
                for (Batch batch : batches) {
                    if (isFirst(batch) || isOversized) {
                        await(batch);
                    }
                }
                return true;
            }
        }

        private void await(Batch batch) {
            if (awaited.isEmpty()) {
                awaited = new HashMap<>();
                undecided.add(this);
            }
            awaited.put(batch.partition(), batch);
        }

        /** Makes later batches wait for the response, because the broker does not get all batches of this request. */
        void failInPart() {
            synchronized (ProduceOrder.this) {
                if (!failsInPart && !isRecorded) {
                    failsInPart = true;
                    batches.forEach(this::await);
                }
            }
        }

        /**
         * Learns from the response that the client gets. Call it before the client's next request can be handled, if this one
         * was not forwarded.
         *
         * @param isOverlapped whether a handler has allowed the next request. Its success counts like a broker's, and its
         *     errors count like those of any handler
         */
        void record(Response response, boolean isForwarded, boolean isOverlapped) {
            synchronized (ProduceOrder.this) {
                if (!isForwarded || isOverlapped) {
                    failInPart();
                }
                isRecorded = true;
                if (awaited.isEmpty()) {
                    return;
                }
                undecided.remove(this);
                if (!response.hasBody()) {
                    admitsNothing = true;
                    return;
                }
                try {
                    ProduceWalk.forEachErrorCode(
                            request, response, (partition, code) -> record(partition, code, isForwarded, isOverlapped));
                } catch (KafkaCodecException e) {
                    admitsNothing = true;
                }
            }
        }

        private void record(Partition partition, int errorCode, boolean isForwarded, boolean isOverlapped) {
            Batch batch = awaited.get(partition);
            if (batch == null) {
                admitsNothing |= isOversized && errorCode != KafkaError.NONE.code();
            } else if (errorCode == KafkaError.NONE.code()) {
                if (isForwarded && batch.isIdempotent()) {
                    acknowledge(batch);
                }
            } else if (isFirst(batch)
                    || (isOverlapped && batch.isIdempotent())
                    || (failsInPart && isRetriable(errorCode))) {
                fail(batch, request.apiVersion());
            }
        }

        private static boolean isRetriable(int errorCode) {
            return KafkaError.of(errorCode).filter(KafkaError::isRetriable).isPresent();
        }

        /** Lets a waiting request continue, on the calling thread. */
        void release() {
            decided.complete(null);
        }
    }
}
