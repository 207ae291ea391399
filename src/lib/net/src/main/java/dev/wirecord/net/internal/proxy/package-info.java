/** Forwarding to upstream brokers, and the ports that stand for them. */
@NullMarked
package dev.wirecord.net.internal.proxy;

import org.jspecify.annotations.NullMarked;
