package dev.wirecord.explorer.summary;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.ConnectionKey;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import java.util.List;
import java.util.Objects;

/**
 * Decides whether a broker may have delayed a response on purpose. The protocol does not say so. A fetch counts as a long poll if it
 * returned less than {@code MinBytes}, or if the consumer had no backlog: after the connection's previous fetch, or for its first
 * fetch, after that one.
 */
final class LongPolls {

    private static final int MAX_CONNECTIONS = 20_000;
    private static final int READ_COMMITTED = 1;

    private final LruMap<ConnectionKey, Boolean> caughtUp = new LruMap<>(MAX_CONNECTIONS);

    boolean isLongPoll(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        return switch (details.apiKey()) {
            case ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP ->
                details.errors().isEmpty() || details.errors().contains(KafkaError.REBALANCE_IN_PROGRESS);
            case ApiKeys.FETCH, ApiKeys.SHARE_FETCH ->
                waitedForRecords(details, exchange.request(), exchange.response());
            default -> false;
        };
    }

    private boolean waitedForRecords(ExchangeDetails details, FieldValues request, FieldValues response) {
        List<FieldValues> partitions = Fields.structs(response, "Responses").stream()
                .flatMap(topic -> Fields.structs(topic, "Partitions").stream())
                .toList();
        boolean isComplete = response.has("Responses") && details.problems().isEmpty();
        boolean isCaughtUp = isComplete
                && (details.apiKey() == ApiKeys.FETCH
                        ? reachesLogEnd(request, partitions)
                        : acquired(partitions) < Fields.number(request, "MaxRecords", 1));
        ConnectionKey connection =
                new ConnectionKey(details.client(), details.broker().address());
        boolean wasCaughtUp = Objects.requireNonNullElse(caughtUp.get(connection), isCaughtUp);
        caughtUp.put(connection, isCaughtUp);

        long minBytes = Fields.number(request, "MinBytes", 0);
        boolean mayWait = Fields.number(request, "MaxWaitMs", 0) > 0 && minBytes > 0;
        long returned = isComplete
                ? partitions.stream()
                        .mapToLong(each -> Fields.records(each).sizeInBytes())
                        .sum()
                : details.responseBytes().orElse(Integer.MAX_VALUE);
        return mayWait && details.errors().isEmpty() && (wasCaughtUp || returned < minBytes);
    }

    private static boolean reachesLogEnd(FieldValues request, List<FieldValues> partitions) {
        String end =
                Fields.number(request, "IsolationLevel", 0) == READ_COMMITTED ? "LastStableOffset" : "HighWatermark";
        return partitions.stream().allMatch(partition -> {
            Records records = Fields.records(partition);
            return records.isEmpty() || nextOffset(records) >= Fields.number(partition, end, Long.MAX_VALUE);
        });
    }

    /** Counts the records that a ShareFetch acquired. It has no high watermark, so only a full response shows a backlog. */
    private static long acquired(List<FieldValues> partitions) {
        return partitions.stream()
                .flatMap(partition -> Fields.structs(partition, "AcquiredRecords").stream())
                .mapToLong(range -> Fields.number(range, "LastOffset", 0) - Fields.number(range, "FirstOffset", 0) + 1)
                .sum();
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
