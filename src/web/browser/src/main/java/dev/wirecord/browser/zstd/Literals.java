package dev.wirecord.browser.zstd;

import java.io.IOException;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the literals of blocks, each of which may use the code of the one before it. */
final class Literals {

    private static final int RAW = 0;
    private static final int REPEATED = 1;
    private static final int OWN_CODE = 2;
    private static final int JUMPS = 6;
    private static final int LONG_STREAM = 8;

    private @Nullable LiteralCode code;

    byte[] read(Source in) throws IOException {
        int header = in.next();
        int type = header & 3;
        int format = header >> 2 & 3;
        if (type == RAW || type == REPEATED) {
            int size = switch (format) {
                case 1 -> header >> 4 | in.next() << 4;
                case 3 -> header >> 4 | in.number(2) << 4;
                default -> header >> 3;
            };
            return type == RAW ? bytes(in.take(size(size))) : repeated(in.next(), size(size));
        }
        if (type != OWN_CODE && code == null) {
            throw ZstdErrors.noCode();
        }
        int width = format < 2 ? 10 : format == 2 ? 14 : 18;
        long sizes = header >> 4 | in.longNumber(format < 2 ? 2 : format + 1) << 4;
        int size = size((int) sizes & (1 << width) - 1);
        Source coded = in.take((int) (sizes >> width) & (1 << width) - 1);
        if (type == OWN_CODE) {
            code = LiteralCode.read(coded);
        }
        if (code == null) {
            throw ZstdErrors.corrupt();
        }
        byte[] literals = new byte[size];
        if (format == 0) {
            code.decode(coded, true, literals, 0, size);
        } else {
            decodeFour(code, coded, literals);
        }
        return literals;
    }

    private static int size(int size) throws IOException {
        if (size > ZstdDecoder.LARGEST_BLOCK) {
            throw ZstdErrors.corrupt();
        }
        return size;
    }

    private static byte[] bytes(Source in) {
        return Arrays.copyOfRange(in.bytes, in.position(), in.end);
    }

    private static byte[] repeated(int value, int size) {
        byte[] literals = new byte[size];
        Arrays.fill(literals, (byte) value);
        return literals;
    }

    private static void decodeFour(LiteralCode code, Source in, byte[] literals) throws IOException {
        Source jumps = in.take(JUMPS);
        int each = (literals.length + 3) / 4;
        if (3 * each > literals.length) {
            throw ZstdErrors.corrupt();
        }
        Source[] streams = {
            in.take(jumps.number(2)), in.take(jumps.number(2)), in.take(jumps.number(2)), in.take(in.left())
        };
        // zstd reads long streams four at a time, and then does not look whether all of their bits were used.
        boolean exactly = Stream.of(streams).anyMatch(stream -> stream.left() < LONG_STREAM);
        for (int i = 0; i < streams.length; i++) {
            int to = i < 3 ? (i + 1) * each : literals.length;
            code.decode(streams[i], exactly, literals, i * each, to);
        }
    }
}
