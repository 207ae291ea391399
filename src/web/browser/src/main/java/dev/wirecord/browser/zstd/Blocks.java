package dev.wirecord.browser.zstd;

import java.io.IOException;

/** Decompresses the blocks of a frame, which share codes and distances. */
final class Blocks {

    private static final int MODES = 6;

    private final Literals literals = new Literals();
    private final SequenceCode literalLengths = SequenceCode.literalLengths();
    private final SequenceCode copyLengths = SequenceCode.copyLengths();
    private final SequenceCode distances = SequenceCode.distances();
    private final int[] recent = {1, 4, 8};

    void decompress(Source in, Output out) throws IOException {
        byte[] text = literals.read(in);
        int count = sequenceCount(in);
        int used = 0;
        if (count > 0) {
            int modes = next(in);
            if ((modes & 3) != 0) {
                throw ZstdErrors.corrupt();
            }
            literalLengths.begin(modes >> MODES, in);
            distances.begin(modes >> (MODES - 2) & 3, in);
            copyLengths.begin(modes >> (MODES - 4) & 3, in);
            used = sequences(count, new BackwardBits(in), text, out);
        } else if (in.left() > 0) {
            throw ZstdErrors.corrupt();
        }
        out.add(text, used, text.length - used);
    }

    private static int sequenceCount(Source in) throws IOException {
        int first = next(in);
        if (first < 128) {
            return first;
        }
        return first < 255 ? ((first - 128) << 8) + next(in) : next(in) + (next(in) << 8) + 0x7f00;
    }

    private static int next(Source in) throws IOException {
        if (in.left() == 0) {
            throw ZstdErrors.tooShort();
        }
        return in.next();
    }

    /** Each sequence is some literals, and a copy of what was there before. */
    private int sequences(int count, BackwardBits bits, byte[] text, Output out) throws IOException {
        int used = 0;
        literalLengths.first(bits);
        distances.first(bits);
        copyLengths.first(bits);
        for (int i = 0; i < count; i++) {
            int back = distances.value(bits);
            int copied = copyLengths.value(bits);
            int taken = literalLengths.value(bits);
            if (i < count - 1) {
                literalLengths.next(bits);
                copyLengths.next(bits);
                distances.next(bits);
            }
            if (taken > text.length - used) {
                throw ZstdErrors.corrupt();
            }
            out.add(text, used, taken);
            used += taken;
            out.copy(distance(back, taken == 0), copied);
        }
        if (bits.left() != 0) {
            throw ZstdErrors.corrupt();
        }
        return used;
    }

    /** The numbers 1 to 3 stand for one of the recent distances, or for one less than the latest. */
    private int distance(int number, boolean isAlone) {
        int which = number > 3 ? 3 : number - 1 + (isAlone ? 1 : 0);
        int distance = number > 3 ? number - 3 : which == 3 ? recent[0] - 1 : recent[which];
        if (which > 1) {
            recent[2] = recent[1];
        }
        if (which > 0) {
            recent[1] = recent[0];
            recent[0] = distance;
        }
        return distance;
    }
}
