/** Sockets, TLS and framing, shared by the client, the server, the proxy and the mock. */
@NullMarked
package dev.wirecord.net.internal.transport;

import org.jspecify.annotations.NullMarked;
