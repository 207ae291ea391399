/** Summarizes a capture or recording in bounded memory: clients, latency percentiles and rebalances. */
@NullMarked
package dev.wirecord.explorer.summary;

import org.jspecify.annotations.NullMarked;
