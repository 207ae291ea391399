package dev.wirecord.explorer.input.dump;

import static java.util.Objects.requireNonNull;

import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.Piece;
import dev.wirecord.explorer.input.Speaker;
import dev.wirecord.explorer.input.text.ByteList;
import dev.wirecord.explorer.input.text.TextLines;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the lines of a dump, their offsets taken for numbers of one radix. How many bytes a line has is the difference of the
 * offsets, so that no letters of the text column are taken for digits and no byte is lost. Where the offsets begin anew, so does a
 * piece.
 */
final class DumpReader {

    private static final int MAX_REPEATED = 1 << 24;

    /** The bytes between two beginnings. */
    private record Block(Speaker speaker, boolean isRepetition, ByteList bytes) {}

    /** The lines of one side, whose offsets count up by themselves. */
    private static final class Track {

        private final Speaker speaker;
        private int indent;
        private @Nullable DumpRow before;
        private @Nullable Block block;
        private boolean isRepeated;
        private int width;

        Track(Speaker speaker, int indent) {
            this.speaker = speaker;
            this.indent = indent;
        }

        void append(byte[] row) {
            requireNonNull(block).bytes().add(row, 0, row.length);
        }
    }

    private final TextLines lines;
    private final RowReader rows;
    private final int radix;
    private final List<Block> blocks = new ArrayList<>();
    private @Nullable Track one;
    private @Nullable Track other;
    private @Nullable Track last;

    /** How many bytes stars have stood for so far. */
    private long repeated;

    /** What is between the last line of a dump and the next: a blank line, or a text. */
    private boolean isInterrupted;

    private Speaker announced = Speaker.UNKNOWN;
    private boolean isRepetition;

    DumpReader(TextLines lines, RowReader rows, int radix) {
        this.lines = lines;
        this.rows = rows;
        this.radix = radix;
    }

    /**
     * The pieces from a line on.
     *
     * @throws InputException when bytes are missing, or it cannot be told what they are
     */
    List<Piece> read(int start) {
        for (int i = start; i < lines.count(); i++) {
            if (DumpText.isBorder(lines, i)) {
                isInterrupted = true;
            } else if (DumpText.isRepetition(lines, i) && last != null) {
                last.isRepeated = true;
            } else {
                DumpRow row = DumpRow.of(lines, i);
                if (row != null && (row.isEnd() || rows.hasBytes(row) || endsSelection(row))) {
                    take(row);
                    isInterrupted = false;
                } else {
                    between(i);
                }
            }
        }
        end(one);
        end(other);
        return pieces();
    }

    /** Returns whether a row has only the next offset, as when a selection ends before the row's first byte. */
    private boolean endsSelection(DumpRow row) {
        DumpRow before = last == null ? null : last.before;
        return row.isOffsetOnly() && before != null && rows.has(before, row.behind(before, radix));
    }

    private List<Piece> pieces() {
        boolean hasOriginals = false;
        for (Block block : blocks) {
            hasOriginals |= !block.isRepetition();
        }
        List<Piece> pieces = new ArrayList<>();
        for (Block block : blocks) {
            if (block.bytes().size() > 0 && !(hasOriginals && block.isRepetition())) {
                pieces.add(new Piece(block.speaker(), 0, block.bytes().toArray()));
            }
        }
        return pieces;
    }

    /** Takes a line of text, such as tcpdump and logs have before the bytes of each packet. */
    private void between(int index) {
        if (DumpText.isLeftOut(lines, index)) {
            throw InputException.at(
                    lines.start(index),
                    "Line " + (index + 1)
                            + " is a placeholder for omitted bytes. \"wirecord explain --all\" shows all of them.");
        }
        if (DumpText.isDamaged(lines, index) && !DumpText.isRuler(lines, index)) {
            throw InputException.at(
                    lines.start(index), "Line " + (index + 1) + " must start with an offset, like the previous lines.");
        }
        isInterrupted = true;
        announced = DumpText.speaker(lines.line(index), announced);
        isRepetition = DumpText.isReassembled(lines, index);
    }

    private void take(DumpRow row) {
        Track track = track(row);
        boolean isNext = track.before != null && row.behind(track.before, radix) > 0;
        if (isNext) {
            add(track, row);
        } else if (track.before != null && !isInterrupted && !row.isAtZero()) {
            requireNumber(row);
            throw row.error(": its offset must be greater than that of the previous line.");
        } else {
            end(track);
            track.block = null;
        }
        if (track.block == null || track != last) {
            track.block = new Block(speakerOf(track), isRepetition, new ByteList());
            blocks.add(track.block);
            isRepetition = false;
            announced = Speaker.UNKNOWN;
        }
        track.before = row;
        last = track;
    }

    /** Offsets of another radix say nothing of the dump, so this is less far than any mistake that is found with the right one. */
    private void requireNumber(DumpRow row) {
        if (!row.isNumber(radix)) {
            throw new InputException("Line " + row.number() + " does not start with a valid offset.");
        }
    }

    private Speaker speakerOf(Track track) {
        return other == null && announced != Speaker.UNKNOWN ? announced : track.speaker;
    }

    /**
     * Whose line it is. The sides of a followed stream have their own indent and offsets. Otherwise the first line may lack its
     * indent because it was copied from its first digit on.
     */
    private Track track(DumpRow row) {
        if (one == null) {
            one = new Track(Speaker.ONE, row.indent());
            return one;
        }
        if (other != null) {
            return row.indent() == other.indent ? other : one;
        }
        boolean isAnother = row.indent() != one.indent && row.isAtZero() && !isInterrupted;
        if (!isAnother) {
            one.indent = row.indent();
            return one;
        }
        other = new Track(Speaker.OTHER, row.indent());
        return other;
    }

    private void add(Track track, DumpRow next) {
        DumpRow before = requireNonNull(track.before);
        long length = next.behind(before, radix);
        byte[] row = track.isRepeated ? rows.last(before, track.width) : rows.exactly(before, length);
        track.width = row.length;
        track.append(row);
        if (track.isRepeated) {
            repeat(track, before, row, length - row.length);
        }
        track.isRepeated = false;
    }

    /** A star stands for lines like the one before it, up to the next offset. */
    private void repeat(Track track, DumpRow before, byte[] row, long length) {
        if (length > MAX_REPEATED) {
            throw before.error(" is repeated beyond the limit of " + MAX_REPEATED + " bytes.");
        }
        repeated += length;
        if (repeated > MAX_REPEATED) {
            throw before.error(
                    " is repeated, and the total of all repetitions exceeds the limit of " + MAX_REPEATED + " bytes.");
        }
        if (row.length == 0 || length % row.length != 0) {
            throw before.error(" is repeated for " + length + " bytes, which is not a whole number of lines.");
        }
        for (long done = 0; done < length; done += row.length) {
            track.append(row);
        }
    }

    private void end(@Nullable Track track) {
        if (track == null || track.before == null) {
            return;
        }
        if (track.isRepeated) {
            int marker = track.before.number();
            throw InputException.at(
                    lines.start(marker),
                    "Line " + (marker + 1) + " marks a repetition, but no offset follows to determine its length.");
        }
        if (!track.before.isOffsetOnly()) {
            byte[] row = rows.last(track.before, track.width);
            track.append(row);
        }
        track.before = null;
    }
}
