/**
 * Reads Kafka traffic from packet captures, as tcpdump and Wireshark write them. Start with {@link
 * dev.wirecord.net.capture.CaptureReader}.
 */
@NullMarked
package dev.wirecord.net.capture;

import org.jspecify.annotations.NullMarked;
