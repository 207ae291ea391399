package dev.wirecord.explain;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.record.DecompressionLimits;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.type.Uuids;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** What an explainer was told, and what it knows. */
record Settings(
        CodecRegistry registry,
        KnownMessages known,
        ReadProfile profile,
        ReadLimits limits,
        DecompressionLimits decompression,
        int atEachEnd,
        Function<String, Optional<MessageSchema>> keySchemas,
        Function<String, Optional<MessageSchema>> valueSchemas) {

    /** These settings with trees that show so many elements of a list at its beginning, and as many at its end. */
    Settings withAtEachEnd(int elements) {
        return new Settings(registry, known, profile, limits, decompression, elements, keySchemas, valueSchemas);
    }

    Settings withRecordSchemas(
            Function<String, Optional<MessageSchema>> keys, Function<String, Optional<MessageSchema>> values) {
        return new Settings(registry, known, profile, limits, decompression, atEachEnd, keys, values);
    }

    /** Returns the contents of a topic's records, given its name, its id or null. */
    RecordContents contentsOf(Object topic) {
        RecordContents builtIn = RecordContents.ofTopic(topic, known);
        if (topic == null) {
            return builtIn;
        }
        String nameOrId = topic instanceof UUID id ? Uuids.toBase64(id) : topic.toString();
        MessageSchema key = keySchemas.apply(nameOrId).orElse(null);
        MessageSchema value = valueSchemas.apply(nameOrId).orElse(null);
        return key == null && value == null ? builtIn : new CustomRecords(key, value, builtIn);
    }
}
