/** Converts messages to and from JSON. Start with {@link dev.wirecord.json.WirecordJson}. */
@NullMarked
package dev.wirecord.json;

import org.jspecify.annotations.NullMarked;
