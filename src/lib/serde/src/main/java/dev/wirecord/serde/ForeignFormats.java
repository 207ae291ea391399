package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.ValueReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Recognizes the output of other serializers after decoding has failed. It never quotes the data, which may be private. */
final class ForeignFormats {

    static final String VALUE_SCHEMA_ID_HEADER = "__value_schema_id";

    // Apicurio Registry 2 writes one of these by default, and no prefix.
    private static final List<String> APICURIO_HEADERS =
            List.of("apicurio.value.globalId", "apicurio.value.contentId", "apicurio.value.artifactId");

    private static final List<String> SCHEMA_ID_HEADERS = Stream.concat(
                    Stream.of(VALUE_SCHEMA_ID_HEADER, "__key_schema_id"), APICURIO_HEADERS.stream())
            .toList();

    // Registries count ids up. A larger number is more likely the start of a corrupt body.
    private static final int MAX_LIKELY_SCHEMA_ID = 1_000_000;

    private static final int SAMPLE_BYTES = 256;

    private static final Pattern JSON_START = Pattern.compile("\\uFEFF?\\s*[{\\[\"]");

    private static final Pattern TEXT = Pattern.compile("[\\p{L}\\p{Print}\\s]+");

    private ForeignFormats() {}

    /** Describes the format that the data most likely has, if it is a well-known one. */
    static Optional<String> detect(MessageCodec<?> codec, @Nullable Headers headers, byte[] data) {
        return text(data)
                .or(() -> schemaIdPrefix(data))
                .or(() -> schemaIdHeader(headers))
                .filter(format -> !isWellFormed(codec, data));
    }

    static boolean hasApicurioHeader(@Nullable Headers headers) {
        if (headers != null) {
            for (String name : APICURIO_HEADERS) {
                if (headers.lastHeader(name) != null) {
                    return true;
                }
            }
        }
        return false;
    }

    private static Optional<String> text(byte[] data) {
        String start = new String(data, 0, Math.min(data.length, SAMPLE_BYTES), StandardCharsets.UTF_8);
        if (JSON_START.matcher(start).lookingAt()) {
            return Optional.of("the data is JSON from another serializer");
        }
        return TEXT.matcher(start).matches()
                ? Optional.of("the data is plain text or JSON from another serializer")
                : Optional.empty();
    }

    private static Optional<String> schemaIdPrefix(byte[] data) {
        int id = data.length > Integer.BYTES && data[0] == 0
                ? ByteBuffer.wrap(data).getInt(1)
                : 0;
        return id > 0 && id <= MAX_LIKELY_SCHEMA_ID
                ? Optional.of("the data is in the Schema Registry wire format (magic byte 0, schema id " + id
                        + "), or is version 0 data that is truncated or of another message")
                : Optional.empty();
    }

    private static Optional<String> schemaIdHeader(@Nullable Headers headers) {
        return SCHEMA_ID_HEADERS.stream()
                .filter(name -> headers != null && headers.lastHeader(name) != null)
                .findFirst()
                .map(name -> "the data is from a Schema Registry serializer (the record has the header " + name + ")");
    }

    /** Returns whether the data matches the schema, so that only a constructor or a conversion can have rejected it. */
    private static boolean isWellFormed(MessageCodec<?> codec, byte[] data) {
        if (data.length < Short.BYTES) {
            return false;
        }
        ByteBuffer buffer = ByteBuffer.wrap(data);
        try {
            ValueReader.read(codec.schema(), buffer.getShort(), buffer);
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }
}
