package dev.wirecord.explain;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.record.DecompressionLimits;
import org.jspecify.annotations.Nullable;

/** What an explainer was told, and what it knows. */
record Settings(
        CodecRegistry registry,
        KnownMessages known,
        ReadProfile profile,
        ReadLimits limits,
        DecompressionLimits decompression,
        int atEachEnd,
        @Nullable RecordSchemas recordSchemas) {

    /** These settings with trees that show so many elements of a list at its beginning, and as many at its end. */
    Settings withAtEachEnd(int elements) {
        return new Settings(registry, known, profile, limits, decompression, elements, recordSchemas);
    }

    Settings withRecordSchemas(RecordSchemas schemas) {
        return new Settings(registry, known, profile, limits, decompression, atEachEnd, schemas);
    }

    /** Returns the contents of a topic's records, given its name, its id or null. */
    RecordContents contentsOf(Object topic) {
        RecordContents builtIn = RecordContents.ofTopic(topic, known);
        return topic == null || recordSchemas == null ? builtIn : recordSchemas.contentsOf(topic, builtIn);
    }
}
