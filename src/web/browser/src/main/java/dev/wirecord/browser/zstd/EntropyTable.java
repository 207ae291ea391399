package dev.wirecord.browser.zstd;

import java.io.IOException;
import java.util.Arrays;

/** A table of finite state entropy: what each state stands for, and which comes next. */
final class EntropyTable {

    /** How many bits the number of a state has. */
    final int log;

    private final byte[] symbols;
    private final byte[] bits;
    private final int[] next;

    private EntropyTable(int log) {
        this.log = log;
        this.symbols = new byte[1 << log];
        this.bits = new byte[1 << log];
        this.next = new int[1 << log];
    }

    /** The table of one symbol, which takes no bits. */
    static EntropyTable of(int symbol) {
        EntropyTable table = new EntropyTable(0);
        table.symbols[0] = (byte) symbol;
        return table;
    }

    /**
     * The table of symbols that are so frequent.
     *
     * @param shares how many states each symbol has; -1 for one of the last
     */
    static EntropyTable of(int log, int... shares) {
        EntropyTable table = new EntropyTable(log);
        int size = 1 << log;
        int[] states = new int[shares.length];
        int high = size;
        for (int symbol = 0; symbol < shares.length; symbol++) {
            states[symbol] = Math.abs(shares[symbol]);
            if (shares[symbol] < 0) {
                table.symbols[--high] = (byte) symbol;
            }
        }
        int at = 0;
        for (int symbol = 0; symbol < shares.length; symbol++) {
            for (int i = 0; i < shares[symbol]; i++) {
                table.symbols[at] = (byte) symbol;
                do {
                    at = at + (size >> 1) + (size >> 3) + 3 & size - 1;
                } while (at >= high);
            }
        }
        for (int state = 0; state < size; state++) {
            int number = states[table.symbols[state]]++;
            int width = log - BackwardBits.log2(number);
            table.bits[state] = (byte) width;
            table.next[state] = (number << width) - size;
        }
        return table;
    }

    /** Reads the shares of the symbols, and what they make. */
    static EntropyTable read(Source in, int highestLog, int highestSymbol) throws IOException {
        int log = in.bits(4) + 5;
        if (log > highestLog) {
            throw ZstdErrors.corrupt();
        }
        int[] shares = new int[highestSymbol + 1];
        int symbol = 0;
        int remaining = 1 << log;
        while (remaining > 0) {
            if (symbol > highestSymbol) {
                throw ZstdErrors.corrupt();
            }
            int share = share(in, remaining);
            remaining -= Math.abs(share);
            shares[symbol++] = share;
            for (int zeros = share == 0 ? 3 : 0; zeros == 3; ) {
                zeros = in.bits(2);
                symbol += zeros;
            }
        }
        if (remaining < 0 || symbol > highestSymbol + 1) {
            throw ZstdErrors.corrupt();
        }
        in.skipToByte();
        return of(log, Arrays.copyOf(shares, symbol));
    }

    /** A number up to what remains takes as few bits as possible, and some take one less than others. */
    private static int share(Source in, int remaining) throws IOException {
        int width = BackwardBits.log2(remaining + 1) + 1;
        int low = (1 << (width - 1)) - 1;
        int shorter = (1 << width) - 1 - (remaining + 1);
        int value = in.bits(width - 1);
        if (value >= shorter) {
            value |= in.bits(1) << (width - 1);
            value -= value > low ? shorter : 0;
        }
        return value - 1;
    }

    int symbol(int state) {
        return symbols[state] & 0xff;
    }

    int first(BackwardBits in) {
        return in.read(log);
    }

    int next(int state, BackwardBits in) {
        return next[state] + in.read(bits[state]);
    }
}
