/** What the transports of this module and of wirecord-netty share to bound their memory. */
@NullMarked
package dev.wirecord.net.internal.limits;

import org.jspecify.annotations.NullMarked;
