package dev.wirecord.browser.zstd;

import java.io.IOException;
import java.util.Arrays;

/** The Huffman code of literals. */
final class LiteralCode {

    private static final int LONGEST = 11;
    private static final int WEIGHTS_LOG = 6;
    private static final int DIRECT = 128;
    private static final int MAX_SYMBOLS = 256;

    private final int longest;
    private final byte[] symbols;
    private final byte[] widths;

    private LiteralCode(int longest) {
        this.longest = longest;
        this.symbols = new byte[1 << longest];
        this.widths = new byte[1 << longest];
    }

    /** Reads the weights of the symbols: a word is the shorter the higher it is. */
    static LiteralCode read(Source in) throws IOException {
        int header = in.next();
        byte[] weights = new byte[MAX_SYMBOLS];
        int count;
        if (header >= DIRECT) {
            count = header - DIRECT + 1;
            Source packed = in.take((count + 1) / 2);
            for (int i = 0; i < count; i += 2) {
                int pair = packed.next();
                weights[i] = (byte) (pair >> 4);
                weights[i + 1] = (byte) (pair & 0xf);
            }
        } else {
            count = readPacked(in.take(header), weights);
        }
        return of(weights, count);
    }

    /** Two states take turns until the bits are used up. */
    private static int readPacked(Source in, byte[] weights) throws IOException {
        EntropyTable table = EntropyTable.read(in, WEIGHTS_LOG, LONGEST + 1);
        BackwardBits bits = new BackwardBits(in);
        int[] states = {table.first(bits), table.first(bits)};
        int count = 0;
        while (bits.left() >= 0) {
            if (count >= MAX_SYMBOLS - 2) {
                throw ZstdErrors.corrupt();
            }
            int turn = count & 1;
            weights[count++] = (byte) table.symbol(states[turn]);
            states[turn] = table.next(states[turn], bits);
        }
        weights[count] = (byte) table.symbol(states[count & 1]);
        return count + 1;
    }

    /** The last weight is not written: it is what is missing. */
    private static LiteralCode of(byte[] weights, int count) throws IOException {
        int sum = 0;
        for (int i = 0; i < count; i++) {
            sum += 1 << weights[i] >> 1;
        }
        int longest = sum == 0 ? 0 : BackwardBits.log2(sum) + 1;
        int missing = (1 << longest) - sum;
        if (sum == 0 || longest > LONGEST || Integer.bitCount(missing) != 1) {
            throw ZstdErrors.corrupt();
        }
        weights[count] = (byte) (BackwardBits.log2(missing) + 1);
        LiteralCode code = new LiteralCode(longest);
        int at = 0;
        for (int weight = 1; weight <= longest; weight++) {
            for (int symbol = 0; symbol <= count; symbol++) {
                if (weights[symbol] == weight) {
                    int end = at + (1 << (weight - 1));
                    Arrays.fill(code.symbols, at, end, (byte) symbol);
                    Arrays.fill(code.widths, at, end, (byte) (longest + 1 - weight));
                    at = end;
                }
            }
        }
        return code;
    }

    /**
     * Reads a stream of literals.
     *
     * @param exactly whether the stream has to end with the last of them
     */
    void decode(Source in, boolean exactly, byte[] target, int from, int to) throws IOException {
        BackwardBits bits = new BackwardBits(in);
        for (int i = from; i < to; i++) {
            int word = bits.peek(longest);
            target[i] = symbols[word];
            bits.skip(widths[word]);
        }
        if (exactly && bits.left() != 0) {
            throw ZstdErrors.corrupt();
        }
    }
}
