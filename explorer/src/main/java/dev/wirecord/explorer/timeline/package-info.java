/** Writes the web page of a capture or recording. */
@NullMarked
package dev.wirecord.explorer.timeline;

import org.jspecify.annotations.NullMarked;
