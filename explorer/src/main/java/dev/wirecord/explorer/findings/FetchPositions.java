package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.findings.Results.Resource;
import dev.wirecord.explorer.inspect.ConnectionKey;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.record.Records;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the offset of each consumer connection in each partition, and whether it advances. In a fetch session (KIP-227), requests and
 * responses omit the partitions that have not changed.
 */
final class FetchPositions {

    private static final int MAX_CONNECTIONS = 5_000;
    private static final int MAX_POSITIONS = 20_000;
    private static final int MAX_RECONNECTS = 2_000;
    private static final int READ_COMMITTED = 1;
    private static final long UNKNOWN = -1;

    private static final class Fetcher {
        final ClientName client;

        /** The partitions of the session that wait for a transaction. A response that omits them shows that they still do. */
        final Set<Position> blocked = new HashSet<>();

        /** Changes whenever the offsets of earlier requests no longer apply. */
        int session;

        long nextEpoch;
        boolean hasReceivedRecords;
        Instant lastFetch = Instant.MIN;
        Instant lastOffsetLookup = Instant.MIN;

        Fetcher(ClientName client) {
            this.client = client;
        }
    }

    /** The topic is a name, or an id in base64. */
    private record Key(Fetcher fetcher, Resource partition) {}

    private record ClientPartition(ClientName client, Resource partition) {}

    private static final class Position {
        final Key key;
        long offset = UNKNOWN;
        int session;
        Instant lastFetch = Instant.MIN;

        @Nullable Stall stall;

        /** The stall that the last advance ended. That advance may be a prefetch, after which the consumer seeks back. */
        @Nullable Stall beforePrefetch;

        Position(Key key) {
            this.key = key;
        }

        /** Ends the stall at another offset, or resumes the one to which the consumer has returned. */
        void moveStall() {
            if (beforePrefetch != null && beforePrefetch.offset == offset) {
                stall = beforePrefetch;
                beforePrefetch = null;
            } else if (stall != null && stall.offset != offset) {
                beforePrefetch = stall.cause == Stall.Cause.SAME_RECORDS && stall.offset < offset ? stall : null;
                stall = null;
            }
        }

        ClientPartition withoutConnection() {
            return new ClientPartition(key.fetcher().client, key.partition());
        }
    }

    private final Coverage coverage;
    private final LruMap<ConnectionKey, Fetcher> fetchers = new LruMap<>(MAX_CONNECTIONS);
    private final LruMap<Key, Position> positions = new LruMap<>(MAX_POSITIONS);

    /** The positions in the first response with records on each client's latest connection. */
    private final LruMap<ClientPartition, Position> firstPositions = new LruMap<>(MAX_RECONNECTS);

    FetchPositions(Coverage coverage) {
        this.coverage = coverage;
    }

    /** Adds an exchange, and returns the stalls that it starts or prolongs. */
    List<Stall> add(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        if (details.apiKey() == ApiKeys.API_VERSIONS) {
            // A new connection has reused the port.
            fetchers.remove(exchange.connection());
        } else if (details.apiKey() == ApiKeys.LIST_OFFSETS) {
            Fetcher fetcher = fetchers.get(exchange.connection());
            if (fetcher != null) {
                fetcher.lastOffsetLookup = details.time();
            }
        } else if (details.apiKey() == ApiKeys.FETCH && !Role.isInterBroker(exchange)) {
            Fetcher fetcher = fetcher(exchange);
            addRequest(fetcher, exchange);
            // A throttled response is empty.
            if (details.problems().isEmpty()
                    && exchange.response().has("Responses")
                    && Fields.number(exchange.response(), "ErrorCode", 0) == 0
                    && exchange.throttleMs() == 0) {
                return addResponse(fetcher, exchange);
            }
        }
        return List.of();
    }

    private void addRequest(Fetcher fetcher, DecodedExchange exchange) {
        FieldValues request = exchange.request();
        long epoch = Fields.number(request, "SessionEpoch", -1);
        // A request that the capture lacks, wholly or in part, may have changed any offset.
        if (epoch <= 0
                || epoch != fetcher.nextEpoch
                || !exchange.details().problems().isEmpty()) {
            fetcher.session++;
            fetcher.blocked.clear();
        }
        fetcher.nextEpoch = Math.max(epoch + 1, 1);
        for (FieldValues topic : Fields.structs(request, "Topics")) {
            String name = Results.topicOf(topic, "Topic");
            for (FieldValues partition : Fields.structs(topic, "Partitions")) {
                Position position = position(fetcher, name, (int) Fields.number(partition, "Partition", -1));
                position.offset = Fields.number(partition, "FetchOffset", UNKNOWN);
                position.session = fetcher.session;
                fetcher.blocked.remove(position);
                position.moveStall();
            }
        }
        for (FieldValues topic : Fields.structs(request, "ForgottenTopicsData")) {
            String name = Results.topicOf(topic, "Topic");
            for (int index : Fields.integers(topic, "Partitions")) {
                fetcher.blocked.remove(position(fetcher, name, index));
            }
        }
    }

    private List<Stall> addResponse(Fetcher fetcher, DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        Instant time = details.time().plus(details.timeInFlight());
        coverage.addChecked(Coverage.Check.PROGRESS, exchange);
        boolean isReadCommitted = Fields.number(exchange.request(), "IsolationLevel", 0) == READ_COMMITTED;
        List<FieldValues> topics = Fields.structs(exchange.response(), "Responses");
        boolean hasRecords = topics.stream()
                .flatMap(topic -> Fields.structs(topic, "Partitions").stream())
                .anyMatch(partition -> !Fields.records(partition).isEmpty());
        List<Stall> stalls = new ArrayList<>();
        Set<Position> omitted = new HashSet<>(fetcher.blocked);
        for (FieldValues topic : topics) {
            String name = Results.topicOf(topic, "Topic");
            for (FieldValues partition : Fields.structs(topic, "Partitions")) {
                Position position = position(fetcher, name, Fields.partition(partition));
                omitted.remove(position);
                Stall observed = observe(position, partition, isReadCommitted, time);
                // The other partitions may have used up the response's MaxBytes.
                if (observed == null || (observed.cause == Stall.Cause.NO_RECORDS && hasRecords)) {
                    position.stall = null;
                    fetcher.blocked.remove(position);
                } else {
                    if (hasRecords && !fetcher.hasReceivedRecords) {
                        takeOverStall(position);
                    }
                    Stall stall = update(position, observed, details.time());
                    stall.addResponse(time, observed.highWatermark);
                    stalls.add(stall);
                }
            }
        }
        fetcher.hasReceivedRecords |= hasRecords;
        for (Position position : omitted) {
            Stall stall = position.stall;
            if (stall != null && positions.get(position.key) != null) {
                position.lastFetch = details.time();
                stall.addResponse(time, stall.highWatermark);
                stalls.add(stall);
            }
        }
        return stalls;
    }

    /** Returns the stall that would start with this response; null if the consumer is not behind, or an error explains why. */
    private static @Nullable Stall observe(
            Position position, FieldValues partition, boolean isReadCommitted, Instant time) {
        if (Fields.number(partition, "ErrorCode", 0) != 0
                || Fields.number(partition, "PreferredReadReplica", -1) >= 0) {
            return null;
        }
        Fetcher fetcher = position.key.fetcher();
        long offset = position.session == fetcher.session ? position.offset : UNKNOWN;
        long highWatermark = Fields.number(partition, "HighWatermark", UNKNOWN);
        long lastStableOffset = Fields.number(partition, "LastStableOffset", UNKNOWN);
        Records records = Fields.records(partition);
        Stall.Cause cause;
        if (!records.isEmpty()) {
            cause = isPartialBatch(records) ? Stall.Cause.PARTIAL_BATCH : Stall.Cause.SAME_RECORDS;
        } else if (isReadCommitted && lastStableOffset >= 0 && (offset == UNKNOWN || offset >= lastStableOffset)) {
            cause = Stall.Cause.OPEN_TRANSACTION;
            // A capture that starts inside a session lacks the offset, but the broker has nothing left to return.
            offset = Math.max(offset, lastStableOffset);
            highWatermark = lastStableOffset < highWatermark ? highWatermark : UNKNOWN;
        } else {
            cause = Stall.Cause.NO_RECORDS;
        }
        return offset < 0 || offset >= highWatermark
                ? null
                : new Stall(fetcher.client, position.key.partition(), cause, offset, highWatermark, time);
    }

    /** Continues the stall of a client that rejects a response by reconnecting. */
    private void takeOverStall(Position position) {
        Position previous = firstPositions.get(position.withoutConnection());
        firstPositions.put(position.withoutConnection(), position);
        if (previous != null && previous.stall != null && previous.stall.cause == Stall.Cause.SAME_RECORDS) {
            previous.stall.connections++;
            position.stall = previous.stall;
            previous.stall = null;
        }
    }

    private static boolean isPartialBatch(Records records) {
        try {
            return !records.iterator().hasNext();
        } catch (CorruptBatchException e) {
            return false;
        }
    }

    /** Returns the position's stall if the observed one continues it, and otherwise starts the observed one. */
    private static Stall update(Position position, Stall observed, Instant requestTime) {
        Fetcher fetcher = position.key.fetcher();
        Stall stall = position.stall;
        if (stall == null
                || stall.cause != observed.cause
                || stall.offset != observed.offset
                || requestTime.isAfter(stall.end.plus(Stall.MIN_DURATION))
                // A monitoring tool looks up the last record, and reads it again and again.
                || (stall.cause == Stall.Cause.SAME_RECORDS && !fetcher.lastOffsetLookup.isBefore(stall.end))) {
            stall = observed;
            position.stall = stall;
        }
        if (stall.cause == Stall.Cause.OPEN_TRANSACTION) {
            fetcher.blocked.add(position);
        } else {
            fetcher.blocked.remove(position);
        }
        return stall;
    }

    private Fetcher fetcher(DecodedExchange exchange) {
        Fetcher fetcher = fetchers.get(exchange.connection());
        if (fetcher == null) {
            fetcher = new Fetcher(ClientName.of(exchange.details()));
            Fetcher evicted = fetchers.put(exchange.connection(), fetcher);
            if (evicted != null) {
                noteEviction(evicted.lastFetch, exchange.details().time());
            }
        }
        fetcher.lastFetch = exchange.details().time();
        return fetcher;
    }

    private Position position(Fetcher fetcher, String topic, int partition) {
        Key key = new Key(fetcher, new Resource("", topic, partition));
        Position position = positions.get(key);
        if (position == null) {
            position = new Position(key);
            Position evicted = positions.put(key, position);
            if (evicted != null) {
                evicted.key.fetcher().blocked.remove(evicted);
                noteEviction(evicted.lastFetch, fetcher.lastFetch);
            }
        }
        position.lastFetch = fetcher.lastFetch;
        return position;
    }

    private void noteEviction(Instant lastUse, Instant now) {
        if (lastUse.plus(Stall.MIN_DURATION).isAfter(now)) {
            coverage.addOverflow();
        }
    }

    /** Returns the stalls that had not ended when their client last fetched the partition, on any connection. */
    List<Stall> unresolved() {
        Map<ClientPartition, Position> latest = new LinkedHashMap<>();
        for (Position position : positions.values()) {
            latest.merge(
                    position.withoutConnection(),
                    position,
                    (one, other) -> one.lastFetch.isAfter(other.lastFetch) ? one : other);
        }
        return latest.values().stream()
                .map(position -> position.stall)
                .filter(Objects::nonNull)
                .toList();
    }
}
