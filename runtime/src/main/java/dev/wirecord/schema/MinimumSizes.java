package dev.wirecord.schema;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * The fewest bytes that an element of an array takes. A count is refused when the remaining bytes cannot hold that many
 * elements. There is one number for all flexible versions of a message, and one for all others: generated codecs contain
 * it, and whoever reads a message by its schema refuses the same counts.
 */
public final class MinimumSizes {

    private final MessageSchema message;
    private final Map<StructSchema, TreeSet<Integer>> reach = new IdentityHashMap<>();
    private final Map<StructSchema, Integer> known = new IdentityHashMap<>();

    /** The sizes in all versions of {@code message} that are flexible, or not, as {@code version} is. */
    public MinimumSizes(MessageSchema message, int version) {
        this.message = message;
        boolean flexible = message.isFlexible(version);
        Versions all = message.versions();
        for (int each = all.lowest(); each <= all.highest(); each++) {
            if (message.isFlexible(each) == flexible) {
                visit(message.body(), each);
            }
        }
    }

    private MinimumSizes(MessageSchema message) {
        this.message = message;
    }

    /** Returns the fewest bytes that the body of a message takes in exactly one version. */
    public static int ofBody(MessageSchema message, int version) {
        MinimumSizes sizes = new MinimumSizes(message);
        sizes.visit(message.body(), version);
        return sizes.of(message.body());
    }

    private void visit(StructSchema struct, int version) {
        if (!reach.computeIfAbsent(struct, any -> new TreeSet<>()).add(version)) {
            return;
        }
        for (FieldSchema field : struct.fields()) {
            if (field.isPresent(version)) {
                FieldType single = field.type() instanceof ArrayType array ? array.element() : field.type();
                if (single instanceof StructSchema nested) {
                    visit(nested, version);
                }
            }
        }
    }

    /**
     * The fewest bytes of an element, in any of the versions; 0 for a struct without fields or a tag section.
     *
     * @param element the type of the elements; a struct must be the same object as in the message's schema
     * @param compact whether lengths in the array are compact, which matters to strings and bytes
     */
    public int ofElement(FieldType element, boolean compact) {
        return element instanceof StructSchema struct ? of(struct) : of((ScalarType) element, compact);
    }

    private int of(StructSchema struct) {
        Integer size = known.get(struct);
        if (size == null) {
            size = reach.getOrDefault(struct, new TreeSet<>()).stream()
                    .mapToInt(version -> of(struct, version))
                    .min()
                    .orElse(1);
            known.put(struct, size);
        }
        return size;
    }

    private int of(StructSchema struct, int version) {
        Versions flexible = struct.flexible(message.flexible());
        int size = flexible.contains(version) ? 1 : 0;
        for (FieldSchema field : struct.fields()) {
            if (field.isPositional(version)) {
                size += of(field, version, flexible);
            }
        }
        return size;
    }

    private int of(FieldSchema field, int version, Versions flexible) {
        boolean compact = field.isCompact(version, flexible);
        if (field.type() instanceof StructSchema struct) {
            return field.isNullable(version) ? 1 : of(struct);
        }
        return field.type() instanceof ScalarType scalar ? of(scalar, compact) : compact ? 1 : Integer.BYTES;
    }

    private static int of(ScalarType type, boolean compact) {
        if (type.isFixedSize()) {
            return type.size();
        }
        return compact ? 1 : type == ScalarType.STRING ? Short.BYTES : Integer.BYTES;
    }
}
