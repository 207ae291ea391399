package dev.wirecord.schema;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Recognizes the Java type of a field by its schema. Kafka's schemas have no attribute for enums, error codes or sealed
 * interfaces, so the processor ends {@code about} with a fixed sentence for each. Thread-safe.
 */
public final class FieldHints {

    private static final String ENUM = "Enum codes: ";
    private static final String ERROR = "Kafka error code.";

    // One entry per distinct enum field, so that arrays do not parse the sentence for each element.
    private static final Map<String, SortedMap<Integer, String>> PARSED = new ConcurrentHashMap<>();

    private FieldHints() {}

    /** Returns the names of a field's enum constants by code; empty if it is neither an enum nor an array of enums. */
    public static SortedMap<Integer, String> enumNames(FieldSchema field) {
        if (field.about().contains(ENUM)) {
            SortedMap<Integer, String> names = PARSED.computeIfAbsent(field.about(), FieldHints::parse);
            if (!names.isEmpty() && fits(field, names.firstKey()) && fits(field, names.lastKey())) {
                return names;
            }
        }
        return Collections.emptySortedMap();
    }

    /** Checks whether the field is an enum or an array of enums. */
    public static boolean isEnum(FieldSchema field) {
        return !enumNames(field).isEmpty();
    }

    /** Returns a value of an enum field: the preferred code if listed, else the explicit default, else the lowest code. */
    public static Object enumCode(FieldSchema field, int preferred) {
        SortedMap<Integer, String> names = enumNames(field);
        boolean isListed = names.containsKey(preferred);
        if (!isListed && hasScalarDefault(field)) {
            return field.scalarDefault();
        }
        return DefaultValues.parse(
                (ScalarType) elementType(field), String.valueOf(isListed ? preferred : names.firstKey()));
    }

    /** Checks whether the field is a {@code KafkaError} or an array of them. */
    public static boolean isKafkaError(FieldSchema field) {
        String about = field.about();
        return elementType(field) == ScalarType.INT16 && (about.equals(ERROR) || about.endsWith(" " + ERROR));
    }

    /** Checks whether the field holds Kafka error codes, by its Java type or by Kafka's naming convention. */
    public static boolean isErrorCode(FieldSchema field) {
        return isKafkaError(field)
                || (field.type() == ScalarType.INT16 && field.name().endsWith("ErrorCode") && !isEnum(field));
    }

    /** Checks whether the field is one case of a sealed interface. */
    public static boolean isCase(FieldSchema field) {
        return field.hasTag()
                && field.type() instanceof StructSchema
                && field.about().startsWith("One case of ")
                && field.about().endsWith("; exactly one is set.");
    }

    /** Checks whether the struct is the entry of a map, whose keys must be unique. */
    public static boolean isMapEntry(StructSchema struct) {
        List<FieldSchema> fields = struct.fields();
        return fields.size() == 2
                && fields.get(0).mapKey()
                && fields.get(0).name().equals("Key")
                && fields.get(1).name().equals("Value");
    }

    /**
     * Checks whether a codec rejects a struct of defaults unless this field is set. That holds for an enum with neither
     * code 0 nor a default, case 0 of a sealed interface, and a struct that contains either and does not default to null.
     */
    public static boolean needsValue(FieldSchema field, int version) {
        if (!field.isPresent(version)) {
            return false;
        }
        if (isCase(field)) {
            return field.tag() == 0;
        }
        if (field.type() instanceof StructSchema struct) {
            return !(field.isNullByDefault() && field.isNullable(version))
                    && struct.fields().stream().anyMatch(part -> needsValue(part, version));
        }
        return field.type() instanceof ScalarType
                && isEnum(field)
                && !hasScalarDefault(field)
                && !enumNames(field).containsKey(0);
    }

    private static boolean hasScalarDefault(FieldSchema field) {
        String text = field.defaultText();
        return field.type() instanceof ScalarType && text != null && !text.isEmpty();
    }

    private static FieldType elementType(FieldSchema field) {
        return field.type() instanceof ArrayType array ? array.element() : field.type();
    }

    private static boolean fits(FieldSchema field, int code) {
        FieldType type = elementType(field);
        return type == ScalarType.INT32
                || (type == ScalarType.INT16 && code == (short) code)
                || (type == ScalarType.UINT16 && code == (char) code)
                || (type == ScalarType.INT8 && code == (byte) code);
    }

    // Avoids regular expressions, which would enlarge the browser script.
    private static SortedMap<Integer, String> parse(String about) {
        int start = about.lastIndexOf(ENUM);
        if (!about.endsWith(".") || (start > 0 && about.charAt(start - 1) != ' ')) {
            return Collections.emptySortedMap();
        }
        String list = about.substring(start + ENUM.length(), about.length() - 1) + ", ";
        SortedMap<Integer, String> names = new TreeMap<>();
        for (int from = 0; from < list.length(); ) {
            int equals = list.indexOf(" = ", from);
            int end = list.indexOf(", ", from);
            String name = equals < 0 || equals > end ? "" : list.substring(equals + 3, end);
            if (name.isEmpty() || !name.codePoints().allMatch(FieldHints::isNamePart)) {
                return Collections.emptySortedMap();
            }
            try {
                names.put(Integer.valueOf(list.substring(from, equals)), name);
            } catch (NumberFormatException e) {
                return Collections.emptySortedMap();
            }
            from = end + 2;
        }
        return Collections.unmodifiableSortedMap(names);
    }

    // Java ignores control characters in identifiers, but terminals do not.
    private static boolean isNamePart(int c) {
        return Character.isJavaIdentifierPart(c) && !Character.isIdentifierIgnorable(c);
    }
}
