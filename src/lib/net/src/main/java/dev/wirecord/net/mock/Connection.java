package dev.wirecord.net.mock;

/**
 * Identifies a client connection.
 *
 * @param broker the id of the broker that accepted it
 * @param address host and port of the client
 */
public record Connection(int broker, String address) {

    /** Returns the connection on which a request arrived. */
    public static Connection of(MockRequestContext context) {
        return new Connection(context.broker(), context.address());
    }
}
