package dev.wirecord.codec;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.io.ByteWriter;
import java.util.Optional;

/**
 * What is wrong with a message that a codec could not write. A codec finds out that a value is null by using it, which
 * names no field, so the message is put once more while the codec looks for nulls. Nor does it keep track of where it is:
 * {@link FieldFinder} finds that out from what was written.
 */
final class FailedWrite {

    private FailedWrite() {}

    /**
     * The error with its message, version and path.
     *
     * @param start where the message begins; what was written from there on is taken back
     */
    static <T> RuntimeException explain(
            RuntimeException error, MessageCodec<T> codec, int version, ByteWriter out, int start, T message) {
        // A path is found in a write that looks for nulls, which can stop at another fault, so the error must come from
        // such a write too. Otherwise the write is not repeated: that would double the time for each nested message.
        boolean hasPath = error instanceof ConversionException conversion && conversion.namesFieldOf(codec);
        if (hasPath) {
            out.truncate(start);
        }
        RuntimeException exact = hasPath ? error : find(error, codec, version, out, start, message);
        if (exact instanceof ConversionException rejected) {
            return rejected.whileWriting(codec, version, message);
        }
        if (exact instanceof InvalidValueException invalid) {
            String path = path(invalid, invalid.fieldPath(), codec, version, message);
            return NullValueError.withAdvice(invalid, codec, version, path);
        }
        if (exact instanceof UnsupportedVersionException absent) {
            return AbsentFieldError.withDefault(absent, codec, version)
                    .in(codec.name(), version, path(absent, absent.fieldPath(), codec, version, message));
        }
        return KafkaCodecException.in(exact, codec.name(), version);
    }

    private static <T> RuntimeException find(
            RuntimeException error, MessageCodec<T> codec, int version, ByteWriter out, int start, T message) {
        out.truncate(start);
        out.lookForNulls(true);
        try {
            codec.put(out, start, message, version);
            return error;
        } catch (RuntimeException e) {
            return e;
        } finally {
            out.lookForNulls(false);
            out.truncate(start);
        }
    }

    private static <T> String path(
            RuntimeException error, Optional<String> field, MessageCodec<T> codec, int version, T message) {
        try {
            return FieldFinder.find(error, field.orElse(null), codec, version, message);
        } catch (RuntimeException | LinkageError e) {
            // A schema that cannot be made, or is not what the codec does, must not hide what is wrong with the value.
            return null;
        }
    }
}
