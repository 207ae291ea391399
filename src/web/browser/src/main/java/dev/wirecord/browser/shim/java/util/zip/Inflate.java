package dev.wirecord.browser.shim.java.util.zip;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.Arrays;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Reads deflated data (RFC 1951), with the errors of zlib. */
final class Inflate {

    private static final int WINDOW = 1 << 15;
    private static final int END = 256;
    private static final int MAX_LITERALS = 286;
    private static final int MAX_DISTANCES = 30;

    private static final int[] LENGTHS = {
        3, 4, 5, 6, 7, 8, 9, 10, 11, 13, 15, 17, 19, 23, 27, 31, 35, 43, 51, 59, 67, 83, 99, 115, 131, 163, 195, 227,
        258
    };
    private static final int[] ORDER = {16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15};

    private static @Nullable HuffmanCode fixedLiterals;
    private static @Nullable HuffmanCode fixedDistances;

    private final BitInput in;
    private final byte[] window = new byte[WINDOW];
    private long written;

    // What is left of the block: stored bytes, or words of its codes.
    private boolean last;
    private int stored;
    private @Nullable HuffmanCode literals;
    private @Nullable HuffmanCode distances;

    // What is left of a copy.
    private int length;
    private int distance;

    Inflate(BitInput in) {
        this.in = in;
    }

    /** Reads as many bytes as there is room for; fewer only at the end. */
    int read(byte[] target, int from, int room) throws IOException {
        int at = from;
        while (at < from + room) {
            int value;
            if (length > 0) {
                length--;
                value = window[(int) (written - distance) & WINDOW - 1];
            } else if (stored > 0) {
                stored--;
                value = in.bits(8);
            } else if (literals != null) {
                value = literal();
            } else if (last) {
                break;
            } else {
                begin();
                continue;
            }
            if (value < END) {
                target[at++] = (byte) value;
                window[(int) written++ & WINDOW - 1] = (byte) value;
            }
        }
        return at - from;
    }

    /** A byte, or {@link #END} where there is none but a copy or the end of the block. */
    private int literal() throws IOException {
        int symbol = requireNonNull(literals).read(in);
        if (symbol < 0 || symbol >= MAX_LITERALS) {
            throw new ZipException("invalid literal/length code");
        }
        if (symbol == END) {
            literals = null;
        } else if (symbol > END) {
            int extra = symbol < 265 || symbol == 285 ? 0 : (symbol - 261) / 4;
            int longer = LENGTHS[symbol - END - 1] + in.bits(extra);
            distance = distance();
            length = longer;
        }
        return Math.min(symbol, END);
    }

    private int distance() throws IOException {
        int symbol = requireNonNull(distances).read(in);
        if (symbol < 0 || symbol >= MAX_DISTANCES) {
            throw new ZipException("invalid distance code");
        }
        int extra = Math.max(0, symbol / 2 - 1);
        int back = (symbol < 4 ? symbol : (2 + symbol % 2) << extra) + 1 + in.bits(extra);
        if (back > written) {
            throw new ZipException("invalid distance too far back");
        }
        return back;
    }

    private void begin() throws IOException {
        last = in.bits(1) == 1;
        switch (in.bits(2)) {
            case 0 -> stored();
            case 1 -> fixedCodes();
            case 2 -> ownCodes();
            default -> throw new ZipException("invalid block type");
        }
    }

    private void stored() throws IOException {
        in.skipToByte();
        stored = in.bits(16);
        if (stored != (in.bits(16) ^ 0xffff)) {
            throw new ZipException("invalid stored block lengths");
        }
    }

    private void fixedCodes() {
        if (fixedLiterals == null) {
            byte[] lengths = new byte[288];
            Arrays.fill(lengths, 0, 144, (byte) 8);
            Arrays.fill(lengths, 144, 256, (byte) 9);
            Arrays.fill(lengths, 256, 280, (byte) 7);
            Arrays.fill(lengths, 280, 288, (byte) 8);
            fixedLiterals = new HuffmanCode(lengths, 0, lengths.length);
            Arrays.fill(lengths, 0, 32, (byte) 5);
            fixedDistances = new HuffmanCode(lengths, 0, 32);
        }
        literals = fixedLiterals;
        distances = fixedDistances;
    }

    private void ownCodes() throws IOException {
        int literalCount = in.bits(5) + 257;
        int distanceCount = in.bits(5) + 1;
        int lengthCount = in.bits(4) + 4;
        if (literalCount > MAX_LITERALS || distanceCount > MAX_DISTANCES) {
            throw new ZipException("too many length or distance symbols");
        }
        byte[] ofLengths = new byte[ORDER.length];
        for (int i = 0; i < lengthCount; i++) {
            ofLengths[ORDER[i]] = (byte) in.bits(3);
        }
        HuffmanCode code = new HuffmanCode(ofLengths, 0, ofLengths.length);
        if (code.isWrong(false)) {
            throw new ZipException("invalid code lengths set");
        }
        byte[] lengths = lengths(code, literalCount + distanceCount);
        if (lengths[END] == 0) {
            throw new ZipException("invalid code -- missing end-of-block");
        }
        literals = new HuffmanCode(lengths, 0, literalCount);
        if (literals.isWrong(true)) {
            throw new ZipException("invalid literal/lengths set");
        }
        distances = new HuffmanCode(lengths, literalCount, distanceCount);
        if (distances.isWrong(true)) {
            throw new ZipException("invalid distances set");
        }
    }

    private byte[] lengths(HuffmanCode code, int count) throws IOException {
        byte[] lengths = new byte[count];
        for (int at = 0; at < count; ) {
            int symbol = code.read(in);
            if (symbol >= 0 && symbol < 16) {
                lengths[at++] = (byte) symbol;
                continue;
            }
            if (symbol == 16 && at == 0) {
                throw new ZipException("invalid bit length repeat");
            }
            byte repeated = symbol == 16 ? lengths[at - 1] : 0;
            int times = symbol == 16 ? 3 + in.bits(2) : symbol == 17 ? 3 + in.bits(3) : 11 + in.bits(7);
            if (at + times > count) {
                throw new ZipException("invalid bit length repeat");
            }
            Arrays.fill(lengths, at, at + times, repeated);
            at += times;
        }
        return lengths;
    }
}
