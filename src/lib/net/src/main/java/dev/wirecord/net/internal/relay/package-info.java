/** What filter chains, the proxy and the relay of wirecord-netty track about a broker: its use of SASL, and its responses. */
@NullMarked
package dev.wirecord.net.internal.relay;

import org.jspecify.annotations.NullMarked;
