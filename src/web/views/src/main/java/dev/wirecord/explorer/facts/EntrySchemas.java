package dev.wirecord.explorer.facts;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Looks up the schema of a registry's entry, even if another message has the same name. */
public final class EntrySchemas {

    private EntrySchemas() {}

    /**
     * Returns the schema of one of the registry's entries.
     *
     * @throws dev.wirecord.error.UnsupportedVersionException if the message is retired
     */
    public static MessageSchema of(CodecRegistry registry, CodecEntry entry) {
        return switch (entry.type()) {
            case REQUEST -> registry.request(entry.apiKey()).schema();
            case RESPONSE -> registry.response(entry.apiKey()).schema();
            default -> byName(registry, entry).schema();
        };
    }

    private static MessageCodec<?> byName(CodecRegistry registry, CodecEntry entry) {
        try {
            return registry.codec(entry.name());
        } catch (UnknownApiException ambiguous) {
            // Messages from schema files and in the browser have no class to look up, so this makes the name unique.
            List<CodecEntry> others = registry.entries().stream()
                    .filter(other -> other.name().equals(entry.name())
                            && !other.recordName().equals(entry.recordName()))
                    .map(other -> new CodecEntry(
                            other.type(), other.apiKey(), "", other.recordName(), Versions.NONE, Versions.NONE))
                    .toList();
            return registry.with(new Placeholders(others)).codec(entry.name());
        }
    }

    /** Unnamed entries without codecs, which replace the entries of the same records. */
    private record Placeholders(List<CodecEntry> entries) implements CodecProvider {

        @Override
        public @Nullable MessageCodec<?> codec(int index) {
            return null;
        }
    }
}
