package dev.wirecord.codec;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.Input;
import dev.wirecord.walk.Fault;
import java.util.Optional;

/**
 * What is wrong with a message that a codec could not read. A codec notices late that bytes are missing, and it keeps no
 * track of where it is, so the first fault and its field are found by reading once more, as the schema says.
 */
final class FailedRead {

    private FailedRead() {}

    /**
     * The error with its message, version and path.
     *
     * @param in where reading ended; it is moved back to where the message begins
     */
    static RuntimeException explain(RuntimeException error, MessageCodec<?> codec, int version, Input in, int start) {
        RuntimeException located = locate(error, codec, version, in, start);
        // At any other offset, the caller has already read a header or a version prefix.
        return start == 0 ? FrameHint.addTo(located, codec, in) : located;
    }

    private static RuntimeException locate(
            RuntimeException error, MessageCodec<?> codec, int version, Input in, int start) {
        boolean isPassed = in.remaining() < 0;
        boolean mayBePassed = isPassed || error instanceof IndexOutOfBoundsException;
        int end = in.offset();
        in.moveTo(start);
        boolean isInDefault = error instanceof InvalidValueException;
        if (!isPassed && (isInDefault ? error.getCause() : error) instanceof ConversionException rejected) {
            return rejected.whileReading(codec, version, in.copy(), end, isInDefault);
        }
        if (mayBePassed || error instanceof MalformedMessageException) {
            MalformedMessageException malformed = mayBePassed ? in.brokenOff() : (MalformedMessageException) error;
            Optional<Fault> fault = find(malformed, codec, version, in.copy());
            if (fault.isPresent()) {
                return malformed
                        .at(fault.get().error())
                        .in(codec.name(), version, fault.get().path());
            }
            if (isPassed) {
                return malformed.in(codec.name(), version);
            }
        }
        return error instanceof KafkaCodecException known
                ? known.in(codec.name(), version)
                : DecodingContext.addTo(error, codec, version, in.copy(), end);
    }

    private static Optional<Fault> find(
            MalformedMessageException error, MessageCodec<?> codec, int version, ByteReader again) {
        try {
            return Fault.find(codec.schema(), version, again, error);
        } catch (RuntimeException | LinkageError e) {
            // A schema that cannot be made must not hide what is wrong with the bytes.
            return Optional.empty();
        }
    }
}
