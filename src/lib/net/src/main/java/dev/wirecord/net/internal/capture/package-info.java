/** Gives the explorer capture events that are not part of the public API. */
@NullMarked
package dev.wirecord.net.internal.capture;

import org.jspecify.annotations.NullMarked;
