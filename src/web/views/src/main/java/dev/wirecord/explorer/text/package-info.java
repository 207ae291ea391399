/** Text that comes from outside, and stays text wherever it is shown. */
@NullMarked
package dev.wirecord.explorer.text;

import org.jspecify.annotations.NullMarked;
