package dev.wirecord.explorer.summary;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.ApiDecoder;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;

/**
 * Decides whether a broker may have delayed a response on purpose. The protocol does not say so, so a fetch counts as a long poll
 * if it returned less than {@code MinBytes}, or if the connection's previous fetch had already reached the end of all partitions.
 */
final class LongPolls {

    private static final int MAX_CONNECTIONS = 20_000;
    private static final int READ_COMMITTED = 1;

    private final LruMap<String, Boolean> caughtUp = new LruMap<>(MAX_CONNECTIONS);

    boolean isLongPoll(Exchange exchange, ExchangeDetails details, ApiDecoder decoder, FieldValues response) {
        return switch (details.apiKey()) {
            case ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP ->
                details.errors().isEmpty() || details.errors().contains(KafkaError.REBALANCE_IN_PROGRESS);
            case ApiKeys.FETCH, ApiKeys.SHARE_FETCH -> waitedForRecords(details, decoder.request(exchange), response);
            default -> false;
        };
    }

    private boolean waitedForRecords(ExchangeDetails details, FieldValues request, FieldValues response) {
        boolean wasCaughtUp = caughtUp.remove(details.client()) != null;
        boolean isComplete = response.has("Responses") && details.problems().isEmpty();
        boolean isCaughtUp = isComplete && details.errors().isEmpty();
        boolean readsCommitted = Fields.number(request, "IsolationLevel", 0) == READ_COMMITTED;
        long bytes = 0;
        for (FieldValues topic : Fields.structs(response, "Responses")) {
            for (FieldValues partition : Fields.structs(topic, "Partitions")) {
                Records records = Fields.records(partition);
                bytes += records.sizeInBytes();
                long end =
                        Fields.number(partition, readsCommitted ? "LastStableOffset" : "HighWatermark", Long.MAX_VALUE);
                isCaughtUp &= records.isEmpty() || nextOffset(records) >= end;
            }
        }
        if (isCaughtUp) {
            caughtUp.put(details.client(), true);
        }
        long minBytes = Fields.number(request, "MinBytes", 0);
        boolean mayWait = Fields.number(request, "MaxWaitMs", 0) > 0 && minBytes > 0;
        long returned = isComplete ? bytes : details.responseBytes().orElse(Integer.MAX_VALUE);
        return mayWait && details.errors().isEmpty() && (wasCaughtUp || returned < minBytes);
    }

    private static long nextOffset(Records records) {
        long next = -1;
        try {
            for (RecordBatch batch : records) {
                next = batch.lastOffset() + 1;
            }
        } catch (CorruptBatchException e) {
            // The batches before the corrupt one still count.
        }
        return next;
    }
}
