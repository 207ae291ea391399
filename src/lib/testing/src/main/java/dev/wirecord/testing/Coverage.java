package dev.wirecord.testing;

import dev.wirecord.explain.FieldValues;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds fields that validation has reduced to null or to an empty collection in all accepted random values. */
final class Coverage {

    private final Set<String> covered = new HashSet<>();
    private final Map<String, RejectedValueException> rejected = new LinkedHashMap<>();
    private int accepted;

    void accept(FieldValues values) {
        accepted++;
        addPaths("", values, covered);
    }

    void reject(FieldValues values, RejectedValueException rejection) {
        Set<String> paths = new LinkedHashSet<>();
        addPaths("", values, paths);
        paths.forEach(path -> rejected.putIfAbsent(path, rejection));
    }

    int accepted() {
        return accepted;
    }

    /** Returns the path of the first field that was set only in rejected values. */
    Optional<String> gap() {
        return rejected.keySet().stream()
                .filter(path -> !covered.contains(path))
                .findFirst();
    }

    /** Returns the first exception for a value that set the field. The empty path stands for the message. */
    @Nullable Throwable rejection(String path) {
        RejectedValueException rejection = rejected.get(path);
        return rejection == null ? null : rejection.getCause();
    }

    private static void addPaths(String path, @Nullable Object value, Set<String> paths) {
        if (value instanceof List<?> elements) {
            elements.forEach(element -> addPaths(path, element, paths));
        } else if (value != null) {
            paths.add(path);
            if (value instanceof FieldValues struct) {
                struct.fields().forEach((name, field) -> addPaths(Difference.schemaChild(path, name), field, paths));
            }
        }
    }
}
