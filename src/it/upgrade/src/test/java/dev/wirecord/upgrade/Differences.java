package dev.wirecord.upgrade;

import dev.wirecord.explain.FieldValues;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the fields in which two responses differ. The order of elements does not count, as Kafka's is that of a hash map. */
final class Differences {

    private final Set<String> paths = new TreeSet<>();

    private Differences() {}

    /** The paths of the fields, such as {@code Topics.Name}. */
    static Set<String> between(FieldValues expected, FieldValues actual) {
        Differences differences = new Differences();
        differences.compare("", expected, actual);
        return differences.paths;
    }

    private void compare(String path, Object expected, Object actual) {
        if (expected instanceof FieldValues some && actual instanceof FieldValues others) {
            for (String field : some.fields().keySet()) {
                String place = path.isEmpty() ? field : path + "." + field;
                compare(place, some.get(field), others.get(field));
            }
        } else if (expected instanceof List<?> some
                && actual instanceof List<?> others
                && some.size() == others.size()) {
            Iterator<?> rest = sorted(others).iterator();
            sorted(some).forEach(element -> compare(path, element, rest.next()));
        } else if (!Objects.equals(expected, actual)) {
            paths.add(path);
        }
    }

    private static List<?> sorted(List<?> elements) {
        return elements.stream()
                .sorted(Comparator.comparing(element -> names(element).sorted().collect(Collectors.joining(" "))))
                .toList();
    }

    /** What the requests of this test named. */
    private static Stream<String> names(Object value) {
        if (value instanceof FieldValues struct) {
            return struct.fields().values().stream().flatMap(Differences::names);
        }
        if (value instanceof List<?> elements) {
            return elements.stream().flatMap(Differences::names);
        }
        boolean isName = value instanceof UUID
                || (value instanceof Number number && number.longValue() > 0)
                || (value instanceof String text && text.startsWith("name"));
        return isName ? Stream.of(value.toString()) : Stream.empty();
    }
}
