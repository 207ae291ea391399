/** Explains the files in which brokers keep their data, and lists the records in segments and frames. */
@NullMarked
package dev.wirecord.explorer.storage;

import org.jspecify.annotations.NullMarked;
