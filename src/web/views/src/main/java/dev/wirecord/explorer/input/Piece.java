package dev.wirecord.explorer.input;

import dev.wirecord.conversation.RequestId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Bytes that stand together: a packet, an array, or all there are.
 *
 * @param speaker who has sent them
 * @param connection tells the connections apart that they were sent on
 * @param bytes the bytes
 * @param answered the request that they answer, if the form says so; or null
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or hashed
public record Piece(
        Speaker speaker,
        int connection,
        byte[] bytes,
        @Nullable RequestId answered) {

    /** Bytes that do not say what they answer. */
    public Piece(Speaker speaker, int connection, byte[] bytes) {
        this(speaker, connection, bytes, null);
    }

    /** Checks that both are there. */
    public Piece {
        Objects.requireNonNull(speaker, "speaker");
        Objects.requireNonNull(bytes, "bytes");
    }

    /** Bytes of which nobody says who has sent them. */
    public static Piece of(byte[] bytes) {
        return new Piece(Speaker.UNKNOWN, 0, bytes);
    }
}
