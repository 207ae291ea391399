package dev.wirecord.netty;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** Converts Netty's addresses for filters, which know only host and port. */
final class SocketAddresses {

    private SocketAddresses() {}

    /** Returns any other kind of address, such as that of a Unix domain socket, as an unresolved host name with port 0. */
    static InetSocketAddress toInet(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress inet
                ? inet
                : InetSocketAddress.createUnresolved(String.valueOf(address), 0);
    }
}
