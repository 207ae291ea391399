package dev.wirecord.processor.emit;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import javax.lang.model.SourceVersion;

/** Allocates the identifiers of one scope of generated code. */
final class UniqueNames {

    private final Set<String> taken;
    private final String suffix;

    /** Creates a scope that already has the {@code taken} names, and that extends other names by {@code suffix}. */
    UniqueNames(Collection<String> taken, String suffix) {
        this.taken = new HashSet<>(taken);
        this.suffix = suffix;
    }

    /** Takes {@code preferred}, extended by the suffix until it is neither taken nor a keyword. */
    String claim(String preferred) {
        String name = preferred;
        while (SourceVersion.isKeyword(name) || !taken.add(name)) {
            name += suffix;
        }
        return name;
    }
}
