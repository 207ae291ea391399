package dev.wirecord.net.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.kafka.ApiVersionsResponse.ApiVersion;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.TaggedField;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * Computes a checksum of the untagged fields in each version of a custom API, for its entry in an ApiVersions response. Peers
 * that were built from different branches can give one version number different fields.
 *
 * <p>The manual's format.md specifies the checksum. It must never change, and no edit that the wire lock accepts may change it.
 */
public final class ApiChecksums {

    private static final int TAG = 0x5744;
    private static final int ENTRY_BYTES = Short.BYTES + Integer.BYTES;

    private ApiChecksums() {}

    /** Returns the versions that both the request and the response have. */
    public static Versions versions(CodecRegistry registry, int apiKey) {
        return KafkaLayouts.versions(registry, apiKey, Api::request)
                .intersect(KafkaLayouts.versions(registry, apiKey, Api::response));
    }

    /** Returns the tagged field with the checksums of all versions. */
    static TaggedField tag(CodecRegistry registry, int apiKey) {
        Versions versions = versions(registry, apiKey);
        int count = versions.isNone() ? 0 : versions.highest() - versions.lowest() + 1;
        ByteBuffer entries = ByteBuffer.allocate(count * ENTRY_BYTES);
        for (int version = versions.lowest(); entries.hasRemaining(); version++) {
            entries.putShort((short) version).putInt(checksum(describe(registry, apiKey, version)));
        }
        return TaggedField.of(TAG, entries.array());
    }

    /** Returns the checksums that a server has stated for an API, by version. */
    public static Map<Integer, Integer> read(ApiVersion api) {
        Map<Integer, Integer> checksums = new HashMap<>();
        api.unknownTaggedFields().get(TAG).ifPresent(tag -> {
            for (ByteBuffer entries = tag.data(); entries.remaining() >= ENTRY_BYTES; ) {
                checksums.put((int) entries.getShort(), entries.getInt());
            }
        });
        return checksums;
    }

    /** Returns the checksum of a text from {@link #describe}. */
    public static int checksum(String description) {
        CRC32 crc = new CRC32();
        crc.update(description.getBytes(UTF_8));
        return (int) crc.getValue();
    }

    /** Lists the untagged fields of the request and the response in one version. */
    public static String describe(CodecRegistry registry, int apiKey, int version) {
        return describe(registry.request(apiKey).schema(), version) + " -> "
                + describe(registry.response(apiKey).schema(), version);
    }

    private static String describe(MessageSchema message, int version) {
        return (message.isFlexible(version) ? "flexible" : "")
                + new Layout(message.flexible(), version).struct(message.body(), /* isElement= */ false);
    }

    private record Layout(Versions flexible, int version) {

        String struct(StructSchema struct, boolean isElement) {
            List<FieldSchema> fields = struct.fields().stream()
                    .filter(field -> field.isPositional(version))
                    .toList();
            // A list of pairs may become a Map, whose entries have other field names.
            boolean hasNames = !isElement || fields.size() != 2;
            return fields.stream()
                    .map(field -> (hasNames ? name(field) + " " : "") + type(field, field.type()))
                    .collect(Collectors.joining(", ", "(", ")"));
        }

        private String type(FieldSchema field, FieldType type) {
            return switch (type) {
                case ArrayType array -> "[]" + type(field, array.element());
                case StructSchema element
                when field.type() instanceof ArrayType -> struct(element, /* isElement= */ true);
                // Only a struct needs another byte to be nullable.
                case StructSchema struct ->
                    struct(struct, /* isElement= */ false) + (field.isNullable(version) ? "?" : "");
                // A String may become a LongText where both have a compact length.
                case ScalarType scalar
                when scalar == ScalarType.BYTES && field.isCompact(version, flexible) -> "string";
                case ScalarType scalar -> scalar.kafkaName();
            };
        }

        /** Lets other languages spell a name in their own style. Only ASCII has the same lower case in all of them. */
        private static String name(FieldSchema field) {
            StringBuilder name = new StringBuilder();
            field.name()
                    .codePoints()
                    .filter(each -> each != '_')
                    .forEach(each -> name.appendCodePoint(each < 0x80 ? Character.toLowerCase(each) : each));
            return name.toString();
        }
    }
}
