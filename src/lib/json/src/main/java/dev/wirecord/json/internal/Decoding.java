package dev.wirecord.json.internal;

import dev.wirecord.io.Input;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;

/** The state of one conversion from bytes to JSON. */
final class Decoding {

    final Input in;
    final StringBuilder out;
    final boolean enumNames;
    final boolean isReadable;

    private final byte[] bytes;

    Decoding(byte[] bytes, ReadLimits limits, JsonStyle style) {
        this.bytes = bytes;
        this.in = Input.of(bytes, ReadProfile.STRICT, limits);
        this.out = new StringBuilder(64 + bytes.length + Math.min(bytes.length, 4096));
        this.enumNames = style != JsonStyle.WIRE;
        this.isReadable = style == JsonStyle.READABLE;
    }

    /** Skips these bytes if they are next, and returns whether they were. */
    boolean skip(byte[] expected) {
        int start = in.offset();
        for (int i = 0; i < expected.length; i++) {
            if (bytes[start + i] != expected[i]) {
                return false;
            }
        }
        in.moveTo(start + expected.length);
        return true;
    }

    /** Appends a string that needs no escapes. */
    void appendQuoted(String plain) {
        out.append('"').append(plain).append('"');
    }

    /** Turns the comma before the first of the members after {@code start} into a brace, and closes the object. */
    void closeObject(int start) {
        if (out.length() == start) {
            out.append('{');
        } else {
            out.setCharAt(start, '{');
        }
        out.append('}');
    }
}
