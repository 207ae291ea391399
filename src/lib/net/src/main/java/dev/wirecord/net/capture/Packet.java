package dev.wirecord.net.capture;

import java.nio.ByteBuffer;
import java.time.Instant;

/**
 * A captured packet.
 *
 * @param linkType the type of its first header, as numbered at tcpdump.org/linktypes.html
 * @param time the capture timestamp
 * @param data the captured bytes, from index 0 and big-endian
 * @param missing the number of bytes that the snap length cut off
 */
record Packet(int linkType, Instant time, ByteBuffer data, int missing) {}
