package dev.wirecord.processor.emit;

import dev.wirecord.processor.model.StructModel;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The local variables that hold a struct's components while it is read: named after them, as far as nothing clashes. */
final class LocalNames {

    private static final Set<String> TAKEN =
            Set.of("in", "version", "length", "elements", "i", "at", "left", "tag", "end", "head");

    private final Map<String, String> byComponent = new HashMap<>();
    private final Map<String, String> flags = new HashMap<>();
    private final Map<Integer, String> counters = new HashMap<>();
    private final UniqueNames scope;

    LocalNames(StructModel struct) {
        scope = new UniqueNames(
                Stream.concat(TAKEN.stream(), struct.components().stream()).toList(), "Value");
        for (String component : struct.components()) {
            boolean clashes = TAKEN.contains(component) || LookupTables.isReserved(component);
            byComponent.put(component, clashes ? scope.claim(component) : component);
        }
    }

    String of(String component) {
        return byComponent.get(component);
    }

    /** Allocates the variable for a component's constructor argument. */
    String argumentOf(String component) {
        return scope.claim(component + "Argument");
    }

    /** Returns the counter of a loop that skips elements, at a depth of nesting. */
    String counter(int depth) {
        return counters.computeIfAbsent(depth, any -> scope.claim("toSkip" + depth));
    }

    /** The variable that says whether a component has been read. */
    String flagOf(String component) {
        return flags.computeIfAbsent(component, this::newFlagOf);
    }

    /** Allocates a boolean variable that is named after a component. */
    String newFlagOf(String component) {
        return scope.claim("has" + MethodNames.capitalised(component));
    }
}
