/** The client side of a connection: handshake, in-flight requests and re-authentication. */
@NullMarked
package dev.wirecord.net.internal.client;

import org.jspecify.annotations.NullMarked;
