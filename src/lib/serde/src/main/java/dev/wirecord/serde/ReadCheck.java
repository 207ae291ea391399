package dev.wirecord.serde;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares the object that the previous deserializer returns with the decoded one. It compares their fields and not their JSON,
 * which may omit both an empty list and null.
 */
final class ReadCheck {

    private ReadCheck() {}

    /**
     * Returns the findings for one value. None has the message of an exception, which may quote the value.
     *
     * @param previous deserializes the value's previous format, each time it is called
     */
    static <T> List<String> run(ValueEncoder<T> encoder, T value, Supplier<@Nullable Object> previous) {
        Object after;
        try {
            after = encoder.codec().decodeWithVersion(encoder.encode(value));
        } catch (RuntimeException e) {
            // ValueCheck has reported this.
            return List.of();
        }
        Class<?> type = after.getClass();
        String name = type.getSimpleName();
        Object before;
        try {
            before = previous.get();
        } catch (RuntimeException e) {
            return List.of(name + " cannot be read by the previous deserializer: "
                    + e.getClass().getSimpleName());
        }
        if (before == null || before.getClass() != type) {
            return List.of(name + " was not compared, because the previous deserializer returns "
                    + (before == null ? "null" : before.getClass().getName()));
        }
        if (!FieldTree.isOpen(type)) {
            return List.of(name + " was not compared, because its package is not open to wirecord-serde");
        }
        Object expected = FieldTree.of(before);
        Set<String> changed = JsonDifferences.between(expected, FieldTree.of(after), type);
        if (!changed.isEmpty()) {
            // An initializer such as Instant.now() differs even between two reads of the same JSON.
            changed.removeAll(JsonDifferences.between(expected, FieldTree.of(previous.get()), type));
        }
        return changed.stream()
                .map(field -> field + " differs from what the previous deserializer returns")
                .toList();
    }
}
