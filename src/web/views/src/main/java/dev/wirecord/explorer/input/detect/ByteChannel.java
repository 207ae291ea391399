package dev.wirecord.explorer.input.detect;

import dev.wirecord.conversation.RequestId;
import dev.wirecord.explorer.input.Piece;
import dev.wirecord.explorer.input.text.ByteList;
import dev.wirecord.io.BigEndian;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The bytes sent by one side of a connection, as one sequence that starts and ends at frame boundaries. */
public final class ByteChannel {

    private static final int SIZE_PREFIX = Integer.BYTES;

    private final int connection;
    private final @Nullable RequestId answered;
    private final ByteList collected = new ByteList();

    /** Where each piece ends, and which of all pieces it is. */
    private int[] ends = new int[4];

    private int[] orders = new int[4];
    private int count;
    private int current;

    private byte @Nullable [] bytes;
    private int position;

    /** A channel for what comes from where a piece comes from. */
    public ByteChannel(Piece first) {
        this.connection = first.connection();
        this.answered = first.answered();
    }

    /** Bytes of which there is nothing else. */
    public static ByteChannel of(byte[] all) {
        ByteChannel channel = new ByteChannel(Piece.of(all));
        channel.bytes = all;
        return channel;
    }

    public void add(Piece piece, int order) {
        collected.add(piece.bytes(), 0, piece.bytes().length);
        if (count == ends.length) {
            ends = Arrays.copyOf(ends, 2 * count);
            orders = Arrays.copyOf(orders, 2 * count);
        }
        ends[count] = collected.size();
        orders[count++] = order;
    }

    public int connection() {
        return connection;
    }

    /** The request that the only frame answers; nothing where nobody says. */
    public Optional<RequestId> answered() {
        return Optional.ofNullable(answered);
    }

    private byte[] all() {
        if (bytes == null) {
            bytes = collected.toArray();
            collected.clear();
        }
        return bytes;
    }

    public boolean isOver() {
        return position >= all().length && position > 0;
    }

    /** Which of all pieces has the last byte of the next frame. */
    public int order() {
        int last = frameEnd() - 1;
        while (current < count && ends[current] <= last) {
            current++;
        }
        return current < count ? orders[current] : Integer.MAX_VALUE;
    }

    /** Where the frame ends that begins next; the end of all where its size cannot be right. */
    private int frameEnd() {
        byte[] all = all();
        int there = all.length - position;
        if (there < SIZE_PREFIX) {
            return all.length;
        }
        int size = intAt(0);
        return size < 0 || size > there - SIZE_PREFIX ? all.length : position + SIZE_PREFIX + size;
    }

    /** Returns whether a size prefix at an offset from the current position is followed by that many bytes, and at least 4. */
    private boolean hasWholeFrame(int offset) {
        int available = remaining() - offset - SIZE_PREFIX;
        return available >= 0 && intAt(offset) >= Integer.BYTES && intAt(offset) <= available;
    }

    /** Returns the int32 at an offset from the current position. */
    int intAt(int offset) {
        return BigEndian.getInt(all(), position + offset);
    }

    byte[] peek(int offset, int length) {
        return Arrays.copyOfRange(all(), position + offset, position + offset + length);
    }

    int remaining() {
        return all().length - position;
    }

    /** The next frame. */
    public byte[] frame() {
        return Arrays.copyOfRange(all(), position, frameEnd());
    }

    /**
     * Consumes a malformed frame. Its size may be wrong too, so all remaining bytes are returned unless a whole frame
     * follows.
     */
    public byte[] takeMalformed() {
        byte[] taken = hasWholeFrame(0) && hasWholeFrame(frameEnd() - position) ? frame() : rest();
        skip(taken.length);
        return taken;
    }

    /** Everything from the next frame on. */
    public byte[] rest() {
        return position == 0 ? all() : Arrays.copyOfRange(all(), position, all().length);
    }

    /** Goes to where the next piece begins, and says whether there is one. */
    public boolean skipPiece() {
        for (int i = 0; i < count - 1; i++) {
            if (ends[i] > position) {
                position = ends[i];
                return true;
            }
        }
        return false;
    }

    /** Returns the bytes from an earlier position to the current one. */
    public byte[] since(int earlier) {
        return Arrays.copyOfRange(all(), earlier, position);
    }

    public int position() {
        return position;
    }

    /** Moves to a position. */
    public void goTo(int target) {
        position = target;
        current = 0;
    }

    public void skip(int size) {
        // Nothing at all is looked at once, too.
        position = size == 0 ? Math.max(1, all().length) : position + size;
    }
}
