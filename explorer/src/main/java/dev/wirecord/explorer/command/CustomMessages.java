package dev.wirecord.explorer.command;

import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** The messages on the class path that are not part of the Kafka catalog. */
final class CustomMessages {

    private static final String CATALOG_PACKAGE = "dev.wirecord.kafka.";

    private CustomMessages() {}

    /** Loads them from the context class loader. Codecs are loaded eagerly, so a missing class fails before any output. */
    static CodecRegistry load() {
        List<CodecProvider> providers = new ArrayList<>();
        for (CodecProvider provider : ServiceLoader.load(CodecProvider.class)) {
            if (!provider.getClass().getName().startsWith(CATALOG_PACKAGE)) {
                providers.add(provider);
                for (int i = 0; i < provider.entries().size(); i++) {
                    provider.codec(i);
                }
            }
        }
        return CodecRegistry.of(providers.toArray(CodecProvider[]::new));
    }
}
