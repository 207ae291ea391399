package dev.wirecord.explorer.schemafiles;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes Kafka's unchanged schemas. The catalog differs from the files that it was generated from: it normalizes
 * whitespace in comments, has a comment for every field, and sets {@code zeroCopy} on all bytes. The comparison ignores
 * only these differences.
 */
final class CatalogSchemas {

    private static final Pattern WHITESPACE = Pattern.compile("\\s+");

    private final List<CodecProvider> providers;

    CatalogSchemas(List<CodecProvider> providers) {
        this.providers = providers;
    }

    /** Returns whether a schema equals Kafka's schema of the same name. */
    boolean contains(MessageSchema schema) {
        return find(schema.name()).filter(kafka -> isSameMessage(schema, kafka)).isPresent();
    }

    /** Returns Kafka's schema with this name, even if the message is retired. */
    Optional<MessageSchema> find(String name) {
        for (CodecProvider provider : providers) {
            List<CodecEntry> entries = provider.entries();
            for (int i = 0; i < entries.size(); i++) {
                if (entries.get(i).name().equals(name)) {
                    MessageCodec<?> codec = provider.codec(i);
                    return Optional.of(codec != null ? codec.schema() : retired(entries.get(i), provider.about(i)));
                }
            }
        }
        return Optional.empty();
    }

    private static MessageSchema retired(CodecEntry entry, String about) {
        return new MessageSchema(
                entry.name(),
                entry.type(),
                entry.apiKey(),
                entry.versions(),
                entry.flexible(),
                List.of(),
                /* latestVersionUnstable= */ false,
                StructSchema.of(entry.name()),
                about);
    }

    private static boolean isSameMessage(MessageSchema given, MessageSchema kafka) {
        return given.type() == kafka.type()
                && given.apiKey() == kafka.apiKey()
                && given.versions().equals(kafka.versions())
                && given.flexible().equals(kafka.flexible())
                && given.listeners().equals(kafka.listeners())
                && given.latestVersionUnstable() == kafka.latestVersionUnstable()
                && isSameComment(given.about(), kafka.about())
                && areSameFields(given.fields(), kafka.fields());
    }

    private static boolean areSameFields(List<FieldSchema> given, List<FieldSchema> kafka) {
        return given.size() == kafka.size()
                && IntStream.range(0, given.size()).allMatch(i -> isSameField(given.get(i), kafka.get(i)));
    }

    private static boolean isSameField(FieldSchema given, FieldSchema kafka) {
        return given.name().equals(kafka.name())
                && given.type().kafkaName().equals(kafka.type().kafkaName())
                && given.versions().equals(kafka.versions())
                && given.nullable().equals(kafka.nullable())
                && given.tagged().equals(kafka.tagged())
                && given.tag() == kafka.tag()
                && Objects.equals(given.flexible(), kafka.flexible())
                && Objects.equals(given.defaultText(), kafka.defaultText())
                && given.ignorable() == kafka.ignorable()
                && given.mapKey() == kafka.mapKey()
                && given.entityType() == kafka.entityType()
                && isSameComment(given.about(), kafka.about())
                && isSameStruct(given.struct(), kafka.struct());
    }

    private static boolean isSameStruct(@Nullable StructSchema given, @Nullable StructSchema kafka) {
        if (given == null || kafka == null) {
            return given == null && kafka == null;
        }
        return given.versions().equals(kafka.versions()) && areSameFields(given.fields(), kafka.fields());
    }

    private static boolean isSameComment(String given, String kafka) {
        return given.isBlank() || withoutWhitespace(given).equals(withoutWhitespace(kafka));
    }

    private static String withoutWhitespace(String comment) {
        return WHITESPACE.matcher(comment).replaceAll("");
    }
}
