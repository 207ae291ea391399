/** The limits on memory and logging that this module shares with wirecord-netty. */
@NullMarked
package dev.wirecord.net.internal.limits;

import org.jspecify.annotations.NullMarked;
