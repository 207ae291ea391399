/** Converts keys and values for Kafka Connect. Start with {@link dev.wirecord.connect.WirecordConverter}. */
@NullMarked
package dev.wirecord.connect;

import org.jspecify.annotations.NullMarked;
