package dev.wirecord.browser.shim.java.nio.charset.impl;

import org.jspecify.annotations.Nullable;
import org.teavm.classlib.java.nio.charset.TCharset;
import org.teavm.classlib.java.nio.charset.TCoderResult;
import org.teavm.classlib.java.nio.charset.impl.TBufferedDecoder;

/** Decodes UTF-8, and takes as many bytes for one error as the JDK does, so that damaged texts look the same. */
public final class UTF8Decoder extends TBufferedDecoder {

    public UTF8Decoder(TCharset charset) {
        super(charset, 1, 1);
    }

    @Override
    protected @Nullable TCoderResult arrayDecode(
            byte[] in, int from, int to, char[] out, int start, int end, Controller controller) {
        int at = from;
        int written = start;
        TCoderResult result = null;
        while (at < to && written < end - 1) {
            int size = size(in[at] & 0xff);
            int sound = sound(in, at, Math.min(size, to - at));
            if (sound < size) {
                boolean isCutOff = at + sound == to;
                if (!isCutOff) {
                    result = TCoderResult.malformedForLength(sound);
                } else if (!controller.hasMoreInput()) {
                    result = TCoderResult.UNDERFLOW;
                }
                break;
            }
            if (size == 0) {
                result = TCoderResult.malformedForLength(1);
                break;
            }
            int point = point(in, at, size);
            if (point >>> 11 == 0xd800 >>> 11) {
                result = TCoderResult.malformedForLength(size);
                break;
            }
            written += Character.toChars(point, out, written);
            at += size;
        }
        if (result == null && at < to && written >= end - 1 && !controller.hasMoreOutput(end - start + 2)) {
            result = TCoderResult.OVERFLOW;
        }
        controller.setInPosition(at);
        controller.setOutPosition(written);
        return result;
    }

    /** How many bytes a character has that begins so; 0 when none does. */
    private static int size(int first) {
        if (first < 0x80) {
            return 1;
        }
        return first < 0xc2 || first > 0xf4 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    }

    /** How many of the bytes may stand in one character. */
    private static int sound(byte[] in, int at, int size) {
        for (int i = 1; i < size; i++) {
            int first = in[at] & 0xff;
            int value = in[at + i] & 0xff;
            int lowest = i > 1 ? 0x80 : first == 0xe0 ? 0xa0 : first == 0xf0 ? 0x90 : 0x80;
            int highest = i == 1 && first == 0xf4 ? 0x8f : 0xbf;
            if (value < lowest || value > highest) {
                return i;
            }
        }
        return size;
    }

    private static int point(byte[] in, int at, int size) {
        int point = size == 1 ? in[at] : in[at] & 0x7f >> size;
        for (int i = 1; i < size; i++) {
            point = point << 6 | (in[at + i] & 0x3f);
        }
        return point;
    }
}
