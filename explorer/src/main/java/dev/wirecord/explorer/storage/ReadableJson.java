package dev.wirecord.explorer.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.facts.CustomNames;
import dev.wirecord.explorer.schemafiles.LoadedMessages;
import dev.wirecord.json.SchemaJson;
import dev.wirecord.schema.MessageSchema;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/** Adds the readable JSON form to the keys and values that are custom messages. Thread-safe. */
final class ReadableJson {

    private final CodecRegistry registry;

    // By identity, because the hash code of a schema visits all of its fields.
    private final Map<MessageSchema, Optional<SchemaJson>> converters =
            Collections.synchronizedMap(new IdentityHashMap<>());

    ReadableJson(CodecRegistry registry) {
        this.registry = registry;
    }

    /** Sets the member {@code readable}, unless the valid key or value is a Kafka message that the user has not loaded. */
    ObjectNode addTo(ObjectNode json, MessageTree content) {
        Optional<SchemaJson> converter = converters.computeIfAbsent(content.schema(), this::converter);
        if (converter.isPresent()) {
            // As text, which saves parsing it and keeps decimals as they are.
            json.putRawValue("readable", new RawValue(converter.get().toJson(ContentText.copy(content.bytes()))));
        }
        return json;
    }

    private Optional<SchemaJson> converter(MessageSchema schema) {
        return CustomNames.in(registry).contains(schema.name())
                        || CustomNames.isCustom(LoadedMessages.kafkaRecords(), schema.name())
                ? Optional.of(SchemaJson.of(schema).withReadableValues())
                : Optional.empty();
    }
}
