package dev.wirecord.testing;

import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.type.TaggedFields;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares two Java values by content, except for ignorable fields that the version lacks. */
final class RecordComparison {

    /** The path of a value inside the message, where the path is not reported. */
    private static final String PART = "part";

    private final int version;
    private final List<Difference> differences = new ArrayList<>();
    private boolean hasDroppedField;

    RecordComparison(@Nullable StructSchema struct, int version, @Nullable Object expected, @Nullable Object actual) {
        this("", struct, version, expected, actual);
    }

    private RecordComparison(
            String path,
            @Nullable StructSchema struct,
            int version,
            @Nullable Object expected,
            @Nullable Object actual) {
        this.version = version;
        compare(path, struct, expected, actual);
    }

    List<Difference> differences() {
        return differences;
    }

    /** Checks whether the values differ in an ignorable field that the version lacks. */
    boolean hasDroppedField() {
        return hasDroppedField;
    }

    /** Compares two values; {@code struct} is the innermost struct that is known to encode them, or null for scalars. */
    private void compare(
            String path, @Nullable StructSchema struct, @Nullable Object expected, @Nullable Object actual) {
        if (expected instanceof Optional<?> left
                && actual instanceof Optional<?> right
                && left.isPresent()
                && right.isPresent()) {
            compare(path, struct, left.get(), right.get());
        } else if (expected instanceof OptionalDouble left
                && actual instanceof OptionalDouble right
                && left.isPresent()
                && right.isPresent()) {
            compare(path, null, left.getAsDouble(), right.getAsDouble());
        } else if (expected instanceof Collection<?> left
                && actual instanceof List<?> right
                && left.size() == right.size()) {
            // A Collection component decodes as a list, whatever its class was.
            compareArrays(path, struct, left.toArray(), right.toArray());
        } else if (expected instanceof Set<?> left
                && actual instanceof Set<?> right
                && haveSameElements(struct, left, right)) {
            return;
        } else if (expected instanceof Map<?, ?> left
                && actual instanceof Map<?, ?> right
                && haveSameElements(null, left.keySet(), right.keySet())) {
            compareMapValues(path, struct, left, right);
        } else if (expected == null && TaggedFields.EMPTY.equals(actual)) {
            return;
        } else if (expected == null || actual == null || expected.getClass() != actual.getClass()) {
            compareWithEquals(path, struct, expected, actual);
        } else if (expected.getClass().isArray()) {
            compareArrays(path, struct, expected, actual);
        } else if (expected instanceof Record) {
            compareRecords(path, struct, expected, actual);
        } else {
            compareClasses(path, struct, expected, actual);
        }
    }

    /** Compares the fields of a class that is a struct, because many classes have no {@code equals}, or a partial one. */
    private void compareClasses(String path, @Nullable StructSchema struct, Object expected, Object actual) {
        List<ClassFields.Member> members = Optional.ofNullable(struct)
                .map(each -> selectCase(each, expected))
                // An adapter may convert a class to a record with the same fields, and need not restore them exactly.
                .filter(each -> path.isEmpty()
                        || each.name().equals(expected.getClass().getSimpleName())
                        || (ValueEquality.isReliable(expected.getClass()) && !expected.equals(actual)))
                .flatMap(each -> ClassFields.of(expected.getClass(), each))
                .orElse(null);
        if (members == null) {
            compareWithEquals(path, struct, expected, actual);
            return;
        }
        for (ClassFields.Member member : members) {
            FieldSchema field = member.schema();
            if (field != null && isDropped(field)) {
                hasDroppedField = true;
            } else {
                compare(
                        Difference.child(path, member.field().getName()),
                        field == null ? null : field.struct(),
                        member.read(expected),
                        member.read(actual));
            }
        }
    }

    private void compareArrays(String path, @Nullable StructSchema struct, Object expected, Object actual) {
        int length = Array.getLength(expected);
        if (!(expected instanceof byte[]) && length == Array.getLength(actual)) {
            for (int i = 0; i < length; i++) {
                compare(path + "[" + i + "]", struct, Array.get(expected, i), Array.get(actual, i));
            }
        } else if (!Objects.deepEquals(expected, actual)) {
            add(path, struct, expected, actual);
        }
    }

    private boolean haveSameElements(@Nullable StructSchema struct, Set<?> expected, Set<?> actual) {
        return expected.size() == actual.size()
                && expected.stream()
                        .allMatch(element -> actual.contains(element)
                                || actual.stream().anyMatch(other -> areSame(struct, element, other)));
    }

    private void compareMapValues(String path, @Nullable StructSchema entry, Map<?, ?> expected, Map<?, ?> actual) {
        StructSchema struct = entry != null && FieldHints.isMapEntry(entry)
                ? entry.fields().get(1).struct()
                : entry;
        // The decoded map has a reproducible order. Keys that compare by identity are left to the wire comparison.
        actual.forEach((key, value) -> {
            if (expected.containsKey(key)) {
                compare(path + "[" + key + "]", struct, expected.get(key), value);
            }
        });
    }

    private void compareRecords(String path, @Nullable StructSchema struct, Object expected, Object actual) {
        RecordAccess access = RecordAccess.of(expected.getClass());
        Map<String, FieldSchema> fields = struct == null ? Map.of() : access.fieldsIn(selectCase(struct, expected));
        List<?> right = access.read(actual);
        List<?> left = right.isEmpty() ? right : dropIgnorable(access, fields, access.read(expected), right);
        int before = differences.size();
        for (int i = 0; i < left.size(); i++) {
            String name = access.components().get(i).getName();
            FieldSchema field = fields.get(name);
            compare(Difference.child(path, name), field == null ? struct : field.struct(), left.get(i), right.get(i));
        }
        if (!access.isOpen() && differences.size() == before) {
            compareWithEquals(path, struct, expected, actual);
        }
    }

    private static StructSchema selectCase(StructSchema struct, Object record) {
        String name = record.getClass().getSimpleName();
        return struct.field(name)
                .or(() -> struct.fields().stream()
                        .filter(field -> field.name().equalsIgnoreCase(name))
                        .findFirst())
                .filter(FieldHints::isCase)
                .map(FieldSchema::struct)
                .orElse(struct);
    }

    /** Returns the component values to expect after the version has dropped its ignorable fields. */
    private List<?> dropIgnorable(
            RecordAccess access, Map<String, FieldSchema> fields, List<?> expected, List<?> actual) {
        List<Object> kept = new ArrayList<>(expected);
        boolean isChanged = false;
        for (int i = 0; i < kept.size(); i++) {
            FieldSchema field = fields.get(access.components().get(i).getName());
            if (field != null && differsOnlyByDrops(field, expected.get(i), actual.get(i))) {
                kept.set(i, actual.get(i));
                isChanged = true;
            }
        }
        hasDroppedField |= isChanged;
        // The constructor may derive other components from a dropped one.
        return isChanged ? access.create(kept).<List<?>>map(access::read).orElse(kept) : kept;
    }

    private boolean differsOnlyByDrops(FieldSchema field, Object expected, Object actual) {
        if (isDropped(field)) {
            return !areSame(null, expected, actual);
        }
        if (!mayDrop(field.struct())) {
            return false;
        }
        RecordComparison nested = new RecordComparison(PART, field.struct(), version, expected, actual);
        return nested.hasDroppedField && nested.differences.isEmpty();
    }

    private boolean areSame(@Nullable StructSchema struct, Object expected, Object actual) {
        return new RecordComparison(PART, struct, version, expected, actual).differences.isEmpty();
    }

    private void compareWithEquals(
            String path, @Nullable StructSchema struct, @Nullable Object expected, @Nullable Object actual) {
        if (!Difference.areEqual(expected, actual)
                && (expected == null
                        || actual == null
                        || (expected instanceof Record && expected.getClass() != actual.getClass())
                        || ValueEquality.isReliable(expected.getClass()))) {
            add(path, struct, expected, actual);
        }
    }

    private void add(String path, @Nullable StructSchema struct, @Nullable Object expected, @Nullable Object actual) {
        // Behind an adapter or in a closed record, a difference cannot be told from a dropped field.
        if (!mayDrop(struct)) {
            differences.add(new Difference(path, expected, actual));
        }
    }

    private boolean mayDrop(@Nullable StructSchema struct) {
        return struct != null
                && struct.fields().stream().anyMatch(field -> isDropped(field) || mayDrop(field.struct()));
    }

    private boolean isDropped(FieldSchema field) {
        return field.ignorable() && !field.isPresent(version);
    }
}
