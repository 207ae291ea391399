package dev.wirecord.explorer.summary;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.explorer.inspect.ConnectionKey;
import dev.wirecord.explorer.inspect.LruMap;

/**
 * Notices skipped correlation ids on the connections of group members, which are the only trace of a lost request among the exchanges.
 * A skipped id is no proof: the Java client shares one counter between its connections.
 */
final class CorrelationIds {

    private static final int MAX_CONNECTIONS = 20_000;

    private static final class Connection {
        int last;
        boolean hasSkipped;
    }

    private final LruMap<ConnectionKey, Connection> connections = new LruMap<>(MAX_CONNECTIONS);

    /** Adds a request that is not a membership request, such as an OffsetCommit. */
    void addOther(Exchange exchange) {
        Connection connection = connections.get(key(exchange));
        if (connection != null && !exchange.isToken()) {
            advance(connection, exchange);
        }
    }

    /** Adds a membership request, and returns whether its connection skipped an id since the previous one. */
    boolean addMembership(Exchange exchange) {
        Connection previous = connections.get(key(exchange));
        Connection next = new Connection();
        next.last = exchange.id().correlationId();
        connections.put(key(exchange), next);
        return previous != null && advance(previous, exchange);
    }

    private static boolean advance(Connection connection, Exchange exchange) {
        int id = exchange.id().correlationId();
        connection.hasSkipped |= id - connection.last > 1;
        connection.last = id;
        return connection.hasSkipped;
    }

    private static ConnectionKey key(Exchange exchange) {
        return new ConnectionKey(exchange.client(), exchange.broker().orElse(""));
    }
}
