package dev.wirecord.processor.declaration;

import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.schema.Versions;
import java.util.Optional;

/** Version ranges that may not be readable. */
public final class Ranges {

    private Ranges() {}

    /** The range, or empty where nothing readable was written; {@code VersionSyntaxCheck} reports the latter. */
    public static Optional<Versions> read(Located<String> text) {
        if (text.value() == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(Versions.parse(text.value()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
