package dev.wirecord.explain;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.logical.TypeHeaders;
import dev.wirecord.record.DecompressionLimits;
import dev.wirecord.schema.MessageSchema;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What an explainer was told, and what it knows. */
record Settings(
        CodecRegistry registry,
        KnownMessages known,
        ReadProfile profile,
        ReadLimits limits,
        DecompressionLimits decompression,
        int atEachEnd,
        @Nullable TreeWindow window,
        @Nullable RecordSchemas recordSchemas,
        @Nullable Function<String, Optional<MessageSchema>> headerSchemas) {

    /** These settings with trees that show so many elements of a list at its beginning, and as many at its end. */
    Settings withAtEachEnd(int elements) {
        return new Settings(
                registry, known, profile, limits, decompression, elements, window, recordSchemas, headerSchemas);
    }

    Settings withWindow(TreeWindow kept) {
        return new Settings(
                registry, known, profile, limits, decompression, atEachEnd, kept, recordSchemas, headerSchemas);
    }

    Settings withRecordSchemas(RecordSchemas schemas) {
        return new Settings(registry, known, profile, limits, decompression, atEachEnd, window, schemas, headerSchemas);
    }

    Settings withHeaderSchemas(Function<String, Optional<MessageSchema>> schemas) {
        return new Settings(registry, known, profile, limits, decompression, atEachEnd, window, recordSchemas, schemas);
    }

    /** Returns the contents of a topic's records, given its name, its id or null. */
    RecordContents contentsOf(Object topic) {
        RecordContents builtIn = RecordContents.ofTopic(topic, known);
        RecordContents declared =
                topic == null || recordSchemas == null ? builtIn : recordSchemas.contentsOf(topic, builtIn);
        boolean hasHeader =
                builtIn == RecordContents.ANYTHING && TypeHeaders.appliesTo(topic instanceof String name ? name : null);
        return headerSchemas != null && hasHeader ? new TypedRecords(declared, headerSchemas) : declared;
    }
}
