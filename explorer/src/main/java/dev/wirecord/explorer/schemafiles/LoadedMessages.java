package dev.wirecord.explorer.schemafiles;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explorer.facts.CustomNames;
import dev.wirecord.logical.Events;
import dev.wirecord.schema.MessageSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The messages of the context class loader and of schema files. An event shadows its copies of the same name, because the
 * command looks messages up by name.
 */
public final class LoadedMessages {

    private final List<CodecProvider> providers = new ArrayList<>();
    private final List<MessageSchema> customSchemas;

    /** Loads the custom codecs eagerly, so that a missing class fails before any output. */
    LoadedMessages(List<MessageSchema> files) {
        customSchemas = new ArrayList<>(files);
        for (CodecProvider provider : ServiceLoader.load(CodecProvider.class)) {
            providers.add(provider);
            for (int i = 0; isCustom(provider) && i < provider.entries().size(); i++) {
                MessageCodec<?> codec = provider.codec(i);
                if (codec != null) {
                    customSchemas.add(codec.schema());
                }
            }
        }
    }

    /** Returns Kafka's messages and the custom ones. */
    public static CodecRegistry all() {
        return new LoadedMessages(List.of()).registry();
    }

    /** Returns the messages that are not part of the Kafka catalog. */
    public static CodecRegistry custom() {
        LoadedMessages loaded = new LoadedMessages(List.of());
        return CodecRegistry.of(loaded.providers.stream()
                .filter(LoadedMessages::isCustom)
                .map(loaded::withoutShadowed)
                .toArray(CodecProvider[]::new));
    }

    /** Returns the class loader's messages that are not shadowed. */
    CodecRegistry registry() {
        // Only load() checks for a second catalog, and names the providers in its errors.
        return customSchemas.stream().anyMatch(this::isShadowed)
                ? CodecRegistry.of(providers.stream().map(this::withoutShadowed).toArray(CodecProvider[]::new))
                : CodecRegistry.load();
    }

    /** Returns whether a message is a copy whose original is loaded under the same name. */
    boolean isShadowed(MessageSchema schema) {
        return Events.isCopy(schema)
                && Events.originalName(schema).equals(schema.name())
                && customSchemas.stream()
                        .anyMatch(other -> other.name().equals(schema.name()) && !Events.isCopy(other));
    }

    private static boolean isCustom(CodecProvider provider) {
        return !CustomNames.isKafkaClass(provider.getClass().getName());
    }

    private CodecProvider withoutShadowed(CodecProvider provider) {
        if (!isCustom(provider)) {
            return provider;
        }
        List<Integer> indexes = IntStream.range(0, provider.entries().size())
                .filter(i -> provider.codec(i) == null
                        || !isShadowed(provider.codec(i).schema()))
                .boxed()
                .toList();
        return indexes.size() == provider.entries().size() ? provider : new Subset(provider, indexes);
    }

    private record Subset(CodecProvider provider, List<Integer> indexes) implements CodecProvider {

        @Override
        public List<CodecEntry> entries() {
            return indexes.stream().map(provider.entries()::get).toList();
        }

        @Override
        public @Nullable MessageCodec<?> codec(int index) {
            return provider.codec(indexes.get(index));
        }

        @Override
        public String about(int index) {
            return provider.about(indexes.get(index));
        }
    }
}
