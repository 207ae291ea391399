package dev.wirecord.testing;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Compares two encodings of a message in the fields that both of their versions have. Needs no reflection. */
final class WireComparison {

    private final int expectedVersion;
    private final int actualVersion;
    private final List<Difference> differences = new ArrayList<>();

    private WireComparison(int expectedVersion, int actualVersion) {
        this.expectedVersion = expectedVersion;
        this.actualVersion = actualVersion;
    }

    static List<Difference> compare(
            StructSchema body, int expectedVersion, FieldValues expected, int actualVersion, FieldValues actual) {
        WireComparison comparison = new WireComparison(expectedVersion, actualVersion);
        comparison.compareValues("", body, expected, actual);
        return comparison.differences;
    }

    private void compareValues(String path, FieldType type, @Nullable Object expected, @Nullable Object actual) {
        if (expected instanceof FieldValues left && actual instanceof FieldValues right) {
            for (FieldSchema field : ((StructSchema) type).fields()) {
                if (field.isPresent(expectedVersion) && field.isPresent(actualVersion)) {
                    Object before = valueOrDefault(left, field);
                    Object after = valueOrDefault(right, field);
                    if (!isReorderedSet(field, before, after)) {
                        compareValues(Difference.schemaChild(path, field.name()), field.type(), before, after);
                    }
                }
            }
        } else if (expected instanceof List<?> left && actual instanceof List<?> right && left.size() == right.size()) {
            for (int i = 0; i < left.size(); i++) {
                compareValues(path + "[" + i + "]", ((ArrayType) type).element(), left.get(i), right.get(i));
            }
        } else if (!Difference.areEqual(expected, actual)) {
            differences.add(new Difference(path, expected, actual));
        }
    }

    /** Checks for equal sets of structs in two versions. They are sorted by their bytes, so their orders can differ. */
    private boolean isReorderedSet(FieldSchema field, @Nullable Object expected, @Nullable Object actual) {
        StructSchema struct = field.struct();
        if (expectedVersion == actualVersion
                || struct == null
                || !LogicalType.of(field).isSet()
                || !(expected instanceof List<?> left && actual instanceof List<?> right)) {
            return false;
        }
        List<Object> unmatched = new ArrayList<>(right);
        for (Object element : left) {
            unmatched.stream()
                    .filter(other -> compare(
                                    struct, expectedVersion, (FieldValues) element, actualVersion, (FieldValues) other)
                            .isEmpty())
                    .findFirst()
                    .ifPresent(unmatched::remove);
        }
        return left.size() == right.size() && unmatched.isEmpty();
    }

    static @Nullable Object valueOrDefault(FieldValues values, FieldSchema field) {
        if (values.has(field.name()) || field.isNullByDefault()) {
            return values.get(field.name());
        }
        if (field.type() instanceof ScalarType scalar) {
            return scalar == ScalarType.BYTES ? ByteBuffer.allocate(0) : field.scalarDefault();
        }
        return field.type() instanceof ArrayType ? List.of() : new FieldValues(Map.of(), new TreeMap<>());
    }
}
