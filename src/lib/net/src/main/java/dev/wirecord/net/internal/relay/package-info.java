/** What filter chains, the proxy and the relay of wirecord-netty find out about SASL on a broker. */
@NullMarked
package dev.wirecord.net.internal.relay;

import org.jspecify.annotations.NullMarked;
