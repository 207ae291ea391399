package dev.wirecord.processor.lock;

import dev.wirecord.processor.conversion.AdapterNames;
import dev.wirecord.processor.declaration.ConstantSources;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The new enum constants and sealed cases of a compilation. One annotation confirms each for all messages. */
final class NewConstants {

    private final @Nullable ConstantSources sources;

    /** Creates the state of one comparison; with null, only a line in the lock confirms a constant. */
    NewConstants(@Nullable ConstantSources sources) {
        this.sources = sources;
    }

    /** Returns the position of a field's constant or case by its stored name; empty if it cannot be annotated. */
    Optional<SourceAnchor> find(FieldSite site, String storedName) {
        ConstantSources lookup = sources;
        if (lookup == null) {
            return Optional.empty();
        }
        return site.constantsType().flatMap(type -> lookup.find(type.name(), javaName(site, storedName)));
    }

    /** Undoes {@code @KafkaName}. The value of an optional and the key of a map are converted by the field that holds them. */
    private static String javaName(FieldSite site, String storedName) {
        String renamed = AdapterNames.renamedConstants(
                        site.pair().declaration().type().conversion())
                .get(storedName);
        FieldSite holder = site.scope().holder();
        return renamed != null ? renamed : holder == null ? storedName : javaName(holder, storedName);
    }
}
