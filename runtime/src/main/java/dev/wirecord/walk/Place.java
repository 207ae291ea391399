package dev.wirecord.walk;

import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.FieldSchema;
import org.jspecify.annotations.Nullable;

/** Where a walk is: the part it has begun last, and those around it. */
public record Place(
        Place parent, PathStep step, String name, @Nullable FieldSchema field) {

    /** What the tag section of a struct is called in a path. */
    public static final String TAGGED_FIELDS = "taggedFields";

    /** The name of a field as it stands in a path: with its first letter in lower case. */
    public static String component(String field) {
        return field.isEmpty() ? field : Character.toLowerCase(field.charAt(0)) + field.substring(1);
    }

    /** The path of the field at this place, as one would reach its value in Java; empty outside of any field. */
    public String path() {
        StringBuilder path = new StringBuilder();
        append(path);
        if (step == PathStep.TAG_SECTION) {
            appendStep(path, TAGGED_FIELDS);
        }
        return path.toString();
    }

    /** Returns whether the field's struct only encodes one Java value, so that error paths omit its parts. */
    public static boolean isSingleValue(FieldSchema field) {
        Kind kind = LogicalType.of(field).kind();
        return kind == Kind.OPTIONAL || kind == Kind.DECIMAL || kind.isTimeStruct();
    }

    /** Returns the path of an error at this place: {@link #path}, without the parts that only encode a Java value. */
    public String errorPath() {
        Place last = this;
        for (Place part = this; part.parent != null; part = part.parent) {
            FieldSchema owner = part.parent.field;
            if (owner != null && part.step != PathStep.INDEX && isSingleValue(owner)) {
                last = part.parent;
            }
        }
        return (last.isUnionTagSection() ? last.parent : last).path();
    }

    // A sealed interface has no tagged fields in Java: its tag section is the value itself.
    private boolean isUnionTagSection() {
        return step == PathStep.TAG_SECTION
                && parent != null
                && parent.field != null
                && LogicalType.is(parent.field, Kind.UNION);
    }

    private void append(StringBuilder path) {
        if (parent != null) {
            parent.append(path);
        }
        switch (step) {
            case INDEX -> path.append(name);
            // An element of a part has its index as its name.
            case WORD -> appendStep(path, name);
            case UNKNOWN_TAG -> appendStep(path, TAGGED_FIELDS + "[" + name + "]");
            case TAGGED_FIELD -> appendStep(path, component(name));
            case FIELD -> {
                if (!isBelowItsTag()) {
                    appendStep(path, component(name));
                }
            }
            case NONE, TAG_SECTION -> {}
        }
    }

    /** A tagged field appears twice, around its tag and as the field itself; the path has it once. */
    private boolean isBelowItsTag() {
        return parent != null && parent.step == PathStep.TAGGED_FIELD;
    }

    private static void appendStep(StringBuilder path, String step) {
        path.append(path.length() == 0 || step.startsWith("[") ? "" : ".").append(step);
    }
}
