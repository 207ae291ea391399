/** Extracts the broker, topics, groups, errors and outcome of exchanges, for listings, summaries and pages. */
@NullMarked
package dev.wirecord.explorer.inspect;

import org.jspecify.annotations.NullMarked;
