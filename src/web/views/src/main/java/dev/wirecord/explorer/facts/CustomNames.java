package dev.wirecord.explorer.facts;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.schema.MessageSchema;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells users' messages from those of Kafka. */
public final class CustomNames {

    private CustomNames() {}

    /** Returns the names of a registry's custom messages. */
    public static Set<String> in(CodecRegistry registry) {
        return registry.entries().stream()
                .filter(entry -> !isKafkaClass(entry.recordName()))
                .map(CodecEntry::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether a registry has a custom message with this name. */
    public static boolean isCustom(CodecRegistry registry, String message) {
        return registry.entries().stream()
                .anyMatch(entry -> entry.name().equals(message) && !isKafkaClass(entry.recordName()));
    }

    /** Returns whether a schema is that of a custom message, and not of a Kafka message with the same name. */
    public static boolean isCustom(CodecRegistry registry, MessageSchema schema) {
        return registry.entries().stream()
                .filter(entry -> entry.name().equals(schema.name()) && !isKafkaClass(entry.recordName()))
                .anyMatch(entry -> !entry.versions().isNone()
                        && EntrySchemas.of(registry, entry).equals(schema));
    }

    /** Returns whether a class belongs to the Kafka catalog, or is one of the runtime's headers. */
    public static boolean isKafkaClass(String className) {
        return className.startsWith("dev.wirecord.kafka.") || className.startsWith("dev.wirecord.frame.");
    }
}
