package dev.wirecord.explorer.findings;

import dev.wirecord.explorer.findings.Results.Resource;
import dev.wirecord.explorer.inspect.NameText;
import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;

/** Consecutive Fetch responses that leave a consumer at one offset below the high watermark, for the same reason. */
final class Stall {

    /** Healthy consumers wait less than 2 s, and the default {@code transaction.timeout.ms} ends a transaction after 60 s. */
    static final Duration MIN_DURATION = Duration.ofSeconds(30);

    /** A consumer that is paused and resumed also fetches an offset twice. */
    private static final int MIN_RESPONSES = 3;

    enum Cause {
        OPEN_TRANSACTION,
        /** The response has records. Every healthy fetch starts such a stall, and the next one ends it. */
        SAME_RECORDS,
        PARTIAL_BATCH,
        NO_RECORDS
    }

    final ClientName client;
    final Resource partition;
    final Cause cause;
    final long offset;
    long highWatermark;
    Instant start;
    Instant end;
    long responses;
    int connections = 1;

    /** The id of the open transaction; empty if unknown. */
    String transactionalId = "";

    /** Whether the filters select any of the responses. */
    boolean isSelected;

    boolean isReported;
    private boolean hasGrown;

    Stall(ClientName client, Resource partition, Cause cause, long offset, long highWatermark, Instant time) {
        this.client = client;
        this.partition = partition;
        this.cause = cause;
        this.offset = offset;
        this.highWatermark = highWatermark;
        this.start = time;
        this.end = time;
    }

    void addResponse(Instant time, long newHighWatermark) {
        if (cause == Cause.NO_RECORDS && !hasGrown) {
            // Compaction can leave a gap at the end of the log, so there is nothing to read until the log grows.
            start = time;
            responses = 0;
            hasGrown = newHighWatermark > highWatermark;
        }
        end = time;
        highWatermark = newHighWatermark;
        responses++;
    }

    Duration duration() {
        return Duration.between(start, end);
    }

    boolean hasLasted(Duration minimum) {
        return responses >= MIN_RESPONSES && duration().compareTo(minimum) >= 0;
    }

    /** Returns, for example, {@code offset 5 of orders-0}. */
    String position(UnaryOperator<String> topicNames) {
        return "offset " + offset + " of " + NameText.of(topicNames.apply(partition.topic())) + "-"
                + partition.partition();
    }

    String problem() {
        return switch (cause) {
            case OPEN_TRANSACTION -> "Consumer blocked by an open transaction";
            case SAME_RECORDS -> "Consumer keeps fetching the same records";
            case PARTIAL_BATCH -> "Consumer blocked by a record batch above its fetch size";
            case NO_RECORDS -> "Consumer receives no records although the log grows";
        };
    }

    String advice() {
        return switch (cause) {
            case OPEN_TRANSACTION ->
                "With read_committed, it cannot read past the last stable offset until "
                        + (transactionalId.isEmpty()
                                ? "the transaction ends. Find its producer with kafka-transactions.sh describe-producers or find-hanging."
                                : "the producer with transactional id " + NameText.of(transactionalId)
                                        + " commits or aborts.");
            case SAME_RECORDS ->
                "The broker returned them " + Phrases.count(responses, "time")
                        + (connections < MIN_RESPONSES
                                ? ". Check the consumer's log for"
                                : " on " + Phrases.count(connections, "connection")
                                        + ". Check the consumer's log for a response above its size limit, or")
                        + " a record that it cannot decompress, deserialize or process (a poison pill).";
            case PARTIAL_BATCH ->
                "The responses contain only part of the batch: raise max.partition.fetch.bytes, or upgrade the client.";
            case NO_RECORDS ->
                "The responses have neither records nor an error: check the broker's log, and any proxy.";
        };
    }
}
