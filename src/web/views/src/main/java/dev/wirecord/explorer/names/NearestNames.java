package dev.wirecord.explorer.names;

import java.util.Collection;
import java.util.List;

/** The names that somebody may have meant. */
public final class NearestNames {

    private NearestNames() {}

    /**
     * Those of the names that are near to a text, three at most, the nearest first: few letters differ, whatever their
     * case, or the text is a part of the name.
     */
    public static List<String> of(String text, Collection<String> names) {
        return dev.wirecord.json.internal.NearestNames.of(text, names);
    }

    /** The question that an error ends with; empty when no name is near. */
    public static String question(String text, Collection<String> names) {
        return dev.wirecord.json.internal.NearestNames.question(text, names);
    }
}
