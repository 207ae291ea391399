package dev.wirecord.json.internal;

import dev.wirecord.io.Input;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;

/** The state of one conversion from bytes to JSON. */
final class Decoding {

    final Input in;
    final JsonBuffer out;
    final boolean enumNames;
    final boolean isReadable;

    /** The array of the input, whose indexes are its offsets. */
    final byte[] array;

    /** Whether there was an unknown tagged field. */
    boolean hasUnknownTags;

    /**
     * Whether a form has printed an unusual value, such as an enum code without a name, or a value whose content it does not
     * examine, such as a URI. Only the encoder decides whether those are valid. It accepts all other readable output.
     */
    boolean needsValidation;

    /** Whether the text omits unknown tagged fields. The result is only for comparisons. */
    boolean dropsUnknownTags;

    /** Whether values that a codec reads as equal get the same text. The result is only for comparisons. */
    boolean isCanonical;

    Decoding(byte[] bytes, ReadLimits limits, JsonStyle style, char[] buffer) {
        this.array = bytes;
        this.in = Input.of(bytes, ReadProfile.STRICT, limits);
        this.out = new JsonBuffer(buffer);
        this.enumNames = style != JsonStyle.WIRE;
        this.isReadable = style == JsonStyle.READABLE;
    }

    /** Skips these bytes if they are next, and returns whether they were. */
    boolean skip(byte[] expected) {
        int start = in.offset();
        // Most calls expect one byte or none, for which a loop would take longer than the comparison.
        if (expected.length == 0 || array[start] != expected[0]) {
            return expected.length == 0;
        }
        for (int i = 1; i < expected.length; i++) {
            if (array[start + i] != expected[i]) {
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
        if (out.length == start) {
            out.append('{');
        } else {
            out.chars[start] = '{';
        }
        out.append('}');
    }
}
