package dev.wirecord.explorer.command;

import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.facts.CustomNames;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** The messages from the class path and from schema files that are not part of the Kafka catalog. */
final class CustomMessages {

    private CustomMessages() {}

    /** Loads them from the context class loader. Codecs are loaded eagerly, so a missing class fails before any output. */
    static CodecRegistry load() {
        List<CodecProvider> providers = new ArrayList<>();
        for (CodecProvider provider : ServiceLoader.load(CodecProvider.class)) {
            if (!CustomNames.isKafkaClass(provider.getClass().getName())) {
                providers.add(provider);
                for (int i = 0; i < provider.entries().size(); i++) {
                    provider.codec(i);
                }
            }
        }
        return CodecRegistry.of(providers.toArray(CodecProvider[]::new));
    }
}
