package dev.wirecord.explorer.storage;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explorer.facts.CustomNames;
import dev.wirecord.logical.Events;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the custom data message that a type header names. Thread-safe. */
final class HeaderSchemas {

    private final CodecRegistry registry;

    // Loaded on first use, because most input has no type header.
    private @Nullable Map<String, List<MessageSchema>> byOriginalName;

    HeaderSchemas(CodecRegistry registry) {
        this.registry = registry;
    }

    /** Returns the original with that name, or else its only copy. */
    synchronized Optional<MessageSchema> find(String name) {
        if (byOriginalName == null) {
            byOriginalName = registry.entries().stream()
                    .filter(entry -> entry.type() == MessageType.DATA && !CustomNames.isKafkaClass(entry.recordName()))
                    .flatMap(this::load)
                    .collect(Collectors.groupingBy(Events::originalName));
        }
        List<MessageSchema> named = byOriginalName.getOrDefault(name, List.of());
        return named.stream()
                .filter(schema -> named.size() == 1 || !Events.isCopy(schema))
                .findFirst();
    }

    private Stream<MessageSchema> load(CodecEntry entry) {
        try {
            return Stream.of(registry.codec(entry.name()).schema());
        } catch (KafkaCodecException e) {
            // The name is ambiguous, or the codec cannot be loaded. The listing must not fail, so it shows the bytes.
            return Stream.empty();
        }
    }
}
