/** Reads captures and recordings, and formats their exchanges as lines or JSON. */
@NullMarked
package dev.wirecord.explorer.conversation;

import org.jspecify.annotations.NullMarked;
