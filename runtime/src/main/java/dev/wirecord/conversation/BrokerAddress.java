package dev.wirecord.conversation;

import java.util.Objects;

/**
 * The advertised address of a broker.
 *
 * @param nodeId the broker's node id, or -1 if the response does not include it
 * @param host the host name or IP address
 * @param port the port
 */
public record BrokerAddress(int nodeId, String host, int port) {

    /** Rejects a null host. */
    public BrokerAddress {
        Objects.requireNonNull(host, "host");
    }

    /** Returns the same broker with another address. */
    public BrokerAddress at(String newHost, int newPort) {
        return new BrokerAddress(nodeId, newHost, newPort);
    }
}
