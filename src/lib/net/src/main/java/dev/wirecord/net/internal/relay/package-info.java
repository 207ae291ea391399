/** What the proxy and the relay of wirecord-netty find out about a broker's SASL. */
@NullMarked
package dev.wirecord.net.internal.relay;

import org.jspecify.annotations.NullMarked;
