package dev.wirecord.explorer.input.detect;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.util.Optional;

/**
 * The bytes that Kafka writes before the body of a stored message, such as a record of {@code __consumer_offsets}.
 *
 * @param size the size of the prefix in bytes
 * @param version the version of the body
 * @param description the prefix and its values, as part of a sentence
 */
public record StoredPrefix(int size, int version, String description) {

    private static final int METADATA_FRAME_VERSION = 1;

    /** Describes the fields of the prefix with which Kafka stores a message; empty if there is none. */
    public static Optional<String> layout(MessageSchema schema) {
        return switch (schema.type()) {
            case REQUEST, RESPONSE, HEADER -> Optional.empty();
            case DATA, COORDINATOR_VALUE -> isUnprefixed(schema) ? Optional.empty() : Optional.of("int16 version");
            case COORDINATOR_KEY -> Optional.of("int16 record type number");
            case METADATA -> Optional.of("frame version, record type number and version, as unsigned varints");
        };
    }

    private static boolean isUnprefixed(MessageSchema schema) {
        // KRaft's control records start with their own version field, and its quorum state is a JSON file.
        return schema.type() == MessageType.DATA
                && (schema.body().fields().stream()
                                .limit(1)
                                .anyMatch(field -> field.name().equals("Version"))
                        || schema.name().equals("QuorumStateData"));
    }

    /**
     * Reads the prefix of a message; empty if the bytes do not start with one that fits it.
     *
     * @param keyVersion the version to assume for a coordinator key, whose prefix has none
     */
    static Optional<StoredPrefix> read(MessageSchema schema, int keyVersion, byte[] bytes) {
        ByteReader in = ByteReader.of(bytes);
        try {
            Optional<StoredPrefix> prefix = switch (schema.type()) {
                case REQUEST, RESPONSE, HEADER -> Optional.empty();
                case DATA, COORDINATOR_VALUE -> readVersion(in);
                case COORDINATOR_KEY -> readTypeId(in, schema.apiKey(), keyVersion);
                case METADATA -> readMetadata(in, schema.apiKey());
            };
            return prefix.filter(found -> schema.versions().contains(found.version()));
        } catch (MalformedMessageException e) {
            return Optional.empty();
        }
    }

    private static Optional<StoredPrefix> readVersion(ByteReader in) {
        int version = in.readInt16();
        return Optional.of(new StoredPrefix(in.offset(), version, "an int16 version prefix, " + version));
    }

    private static Optional<StoredPrefix> readTypeId(ByteReader in, int typeId, int version) {
        return in.readInt16() == typeId
                ? Optional.of(new StoredPrefix(in.offset(), version, "an int16 record type number prefix, " + typeId))
                : Optional.empty();
    }

    private static Optional<StoredPrefix> readMetadata(ByteReader in, int typeId) {
        if (in.readUnsignedVarint() != METADATA_FRAME_VERSION || in.readUnsignedVarint() != typeId) {
            return Optional.empty();
        }
        int version = in.readUnsignedVarint();
        String description = "a metadata record prefix: frame version " + METADATA_FRAME_VERSION
                + ", record type number " + typeId + ", version " + version;
        return Optional.of(new StoredPrefix(in.offset(), version, description));
    }
}
