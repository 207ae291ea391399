package dev.wirecord.net.mock;

/**
 * The advertised address of a broker.
 *
 * @param id the node id
 * @param host the host
 * @param port the port
 */
public record Node(int id, String host, int port) {

    /** Kafka's placeholder for a missing broker. */
    public static final Node NONE = new Node(-1, "", -1);
}
