package dev.wirecord.net.mock.group;

import dev.wirecord.net.mock.MockRequestContext;

/**
 * The client of a group member.
 *
 * @param id the client id; empty if it is null
 * @param address host and port from which it joined
 */
public record Client(String id, String address) {

    /** Returns the client that sent a request. */
    public static Client of(MockRequestContext context) {
        return new Client(context.clientId(), context.address());
    }

    /** Returns the client host, as group descriptions report it. */
    public String host() {
        int port = address.lastIndexOf(':');
        String host = port < 0 ? address : address.substring(0, port);
        return "/" + host.replace("[", "").replace("]", "");
    }
}
