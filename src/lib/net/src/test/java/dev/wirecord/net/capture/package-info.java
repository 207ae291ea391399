/** Tests with packets that are laid out by hand, as the documents of the formats say. */
@NullMarked
package dev.wirecord.net.capture;

import org.jspecify.annotations.NullMarked;
