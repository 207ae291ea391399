package dev.wirecord.processor.model;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The constructors and map keys that an imported record has had, oldest first, as lists of component names. The current
 * ones are included.
 */
public record ReleasedMembers(List<List<String>> constructors, List<List<String>> keys) {

    /** The members of a record that no release has. */
    public static final ReleasedMembers NONE = new ReleasedMembers(List.of(), List.of());

    /** Adds the constructor and the map key of the next release, unless an earlier one had them. */
    public ReleasedMembers and(List<String> constructor, List<String> key) {
        boolean isNewKey = !key.isEmpty() && keys.stream().map(Set::copyOf).noneMatch(Set.copyOf(key)::equals);
        return new ReleasedMembers(
                constructors.contains(constructor) ? constructors : append(constructors, constructor),
                isNewKey ? append(keys, key) : keys);
    }

    private static List<List<String>> append(List<List<String>> earlier, List<String> next) {
        return Stream.concat(earlier.stream(), Stream.of(next)).toList();
    }
}
