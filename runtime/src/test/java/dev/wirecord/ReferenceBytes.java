package dev.wirecord;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/** Builds expected bytes as Kafka's protocol guide describes them, without the code under test. */
public final class ReferenceBytes {

    private ReferenceBytes() {}

    /** Returns the parts in one array. */
    public static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    /** Encodes an int16. */
    public static byte[] int16(int value) {
        return ByteBuffer.allocate(Short.BYTES).putShort((short) value).array();
    }

    /** Encodes seven bits in each byte, starting with the least significant ones. */
    public static byte[] unsignedVarint(long value) {
        return value >>> 7 == 0
                ? new byte[] {(byte) value}
                : concat(new byte[] {(byte) (value | 0x80)}, unsignedVarint(value >>> 7));
    }

    /** Encodes a signed varint or varlong, which uses zigzag encoding. */
    public static byte[] varint(long value) {
        return unsignedVarint((value << 1) ^ (value >> 63));
    }
}
