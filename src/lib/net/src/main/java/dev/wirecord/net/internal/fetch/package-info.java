/** Fetch and share sessions: their partitions, and the edits that filters and rules make to their catalog records. */
@NullMarked
package dev.wirecord.net.internal.fetch;

import org.jspecify.annotations.NullMarked;
