package dev.wirecord.processor.diagnostic;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The errors that all steps have printed in one compilation by Eclipse's compiler. Its IDE builder only logs an error without
 * a source position, and writes classes despite any error, so the provider has to repeat them.
 */
public final class EclipseErrors {

    private final Set<String> all = new LinkedHashSet<>();
    private final Set<String> withoutPosition = new LinkedHashSet<>();
    private final Set<String> ofPackages = new LinkedHashSet<>();

    EclipseErrors() {}

    void add(String text, boolean hasPosition, boolean isOfPackage) {
        if (isOfPackage) {
            ofPackages.add(text);
        }
        if (all.add(text) && !hasPosition) {
            withoutPosition.add(text);
        }
    }

    /** Forgets the errors that the build's next compilation finds again. It does not import the schemas of a package again. */
    public void endCompilation() {
        all.retainAll(ofPackages);
        withoutPosition.retainAll(ofPackages);
    }

    public List<String> all() {
        return List.copyOf(all);
    }

    /** Returns the errors that an IDE does not show. */
    public List<String> withoutPosition() {
        return List.copyOf(withoutPosition);
    }
}
