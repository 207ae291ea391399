package dev.wirecord.processor.diagnostic;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The errors that all processors have printed in one compilation by Eclipse's compiler. Its IDE builder only logs an error without
 * a source position, and writes classes despite any error, so the provider has to repeat them.
 */
public final class EclipseErrors {

    private final Set<String> all = new LinkedHashSet<>();
    private final Set<String> withoutPosition = new LinkedHashSet<>();

    EclipseErrors() {}

    void add(String text, boolean hasPosition) {
        if (all.add(text) && !hasPosition) {
            withoutPosition.add(text);
        }
    }

    /** Forgets all errors, for a builder that uses the same messager for its next compilation. */
    public void clear() {
        all.clear();
        withoutPosition.clear();
    }

    public List<String> all() {
        return List.copyOf(all);
    }

    /** Returns the errors that an IDE does not show. */
    public List<String> withoutPosition() {
        return List.copyOf(withoutPosition);
    }
}
