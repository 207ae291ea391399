/** Reads and writes sequences of version-prefixed record values, in the formats that kcat uses in a pipe. */
@NullMarked
package dev.wirecord.explorer.values;

import org.jspecify.annotations.NullMarked;
