package dev.wirecord.codec;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.Input;
import dev.wirecord.schema.MessageType;

/** Adds a hint to the error for a whole frame that was decoded as a message body. */
final class FrameHint {

    // Every frame has a size prefix and a correlation id.
    private static final int MIN_FRAME_BYTES = 2 * Integer.BYTES;

    private FrameHint() {}

    /**
     * Returns the error with the hint, or unchanged if the input does not start with a size prefix.
     *
     * @param in the input, at any position; the body was expected at its offset 0
     */
    static RuntimeException addTo(RuntimeException error, MessageCodec<?> codec, Input in) {
        boolean isRequest = codec.type() == MessageType.REQUEST;
        if ((isRequest || codec.type() == MessageType.RESPONSE)
                && error instanceof MalformedMessageException malformed
                && hasSizePrefix(in.copy().copyAt(0))) {
            String hint = "; the input seems to be a whole frame with size prefix and header, but a codec decodes only"
                    + " the body: use Frames." + (isRequest ? "decodeRequest" : "decodeResponse");
            return malformed.at(malformed.reason() + hint, malformed.offset(), malformed.remaining());
        }
        return error;
    }

    private static boolean hasSizePrefix(ByteReader in) {
        int length = in.remaining();
        return length >= MIN_FRAME_BYTES && in.readInt32() == length - Integer.BYTES;
    }
}
