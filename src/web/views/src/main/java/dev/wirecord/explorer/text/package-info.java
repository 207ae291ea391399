/** Text handling that the parsers of bytes and of JSON share. */
@NullMarked
package dev.wirecord.explorer.text;

import org.jspecify.annotations.NullMarked;
