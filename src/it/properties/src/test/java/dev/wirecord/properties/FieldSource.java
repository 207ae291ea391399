package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Boxed;
import dev.wirecord.properties.JavaType.Container;
import dev.wirecord.properties.JavaType.Declared;
import dev.wirecord.properties.JavaType.MapType;
import dev.wirecord.properties.JavaType.Open;
import dev.wirecord.properties.JavaType.TimeAdapter;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.OpenEnum;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.StringJoiner;
import java.util.UUID;

/** Prints a record component with its {@code @KafkaField}. */
final class FieldSource {

    private final StringJoiner attributes = new StringJoiner(", ", "@KafkaField(", ") ").setEmptyValue("");

    private FieldSource(Field field, boolean isEvent) {
        field.after().ifPresent(component -> addText(true, "after", component));
        addText(!field.schemaName().isEmpty(), "name", field.schemaName());
        // Without `versions`, the range of `tagged` would apply.
        addText(!field.versions().equals(Versions.ALL) || field.tag() >= 0, "versions", field.versions());
        add(field.tag() >= 0, "tag", field.tag());
        addText(field.tag() >= 0 && !field.tagged().equals(field.versions()), "tagged", field.tagged());
        if (isEvent && TypeRules.isNullableInEvent(field.type())) {
            addDifferencesFromEvent(field);
        } else {
            addText(!field.nullable().isNone(), "nullable", field.nullable());
            field.defaultValue().ifPresent(value -> addText(true, "defaultValue", text(value)));
        }
        field.absent().ifPresent(value -> addText(true, "absent", text(value)));
        field.flexible().ifPresent(range -> addText(true, "flexible", range));
        if (field.isUnsigned()) {
            add(true, "type", TypeRules.unsignedType(field.type()).orElseThrow());
        }
        add(field.ignorable(), "ignorable", true);
        add(field.mapKey(), "mapKey", true);
        TypeRules.arguments(field.type()).forEach(type -> {
            if (type instanceof Scalar scalar
                    && !scalar.attribute().isEmpty()
                    && !(isEvent && scalar == Scalar.EXACT_INSTANT)) {
                attributes.add(scalar.attribute());
            }
            if (type instanceof Declared declared && !(isEvent && isNamedByEvent(declared))) {
                add(TypeRules.isAdapter(declared), "adapter", declared.name().canonicalName() + ".class");
            }
        });
    }

    private void addDifferencesFromEvent(Field field) {
        boolean isAlwaysNullable = field.nullable().equals(Versions.ALL);
        addText(!isAlwaysNullable, "nullable", field.nullable());
        boolean isImplied = field.isNullByDefault()
                ? isAlwaysNullable
                : field.nullable().isNone() && field.defaultValue().isEmpty();
        addText(
                !isImplied,
                "defaultValue",
                field.isNullByDefault() ? "null" : text(field.defaultValue().orElse("")));
    }

    /** Returns whether the type is an adapter that an event names in its own annotation, and not on each field. */
    static boolean isNamedByEvent(Declared type) {
        return type instanceof JavaType.Wrapper wrapper && wrapper.isAdapter();
    }

    static String of(Field field, boolean isEvent) {
        return new FieldSource(field, isEvent).attributes + type(field.type()) + " " + field.component();
    }

    static String type(JavaType type) {
        if (type instanceof TimeAdapter) {
            return type(Scalar.INSTANT);
        }
        if (type instanceof Declared declared) {
            return declared.name().canonicalName();
        }
        if (type instanceof Boxed box) {
            return boxed(box.primitive());
        }
        if (type instanceof Open open) {
            return OpenEnum.class.getName() + "<" + type(open.known()) + ">";
        }
        if (type instanceof MapType map) {
            return "java.util.Map<" + boxed(map.key()) + ", " + boxed(map.value()) + ">";
        }
        if (type instanceof Container container) {
            JavaType element = container.element();
            return switch (container.kind()) {
                case LIST -> "java.util.List<" + boxed(element) + ">";
                case COLLECTION -> "java.util.Collection<" + boxed(element) + ">";
                case SET -> "java.util.Set<" + boxed(element) + ">";
                case ARRAY -> type(element) + "[]";
                case OPTIONAL -> "java.util.Optional<" + boxed(element) + ">";
                case PRIMITIVE_OPTIONAL ->
                    "java.util.Optional" + (element == Scalar.INT ? "Int" : element == Scalar.LONG ? "Long" : "Double");
            };
        }
        return ((Scalar) type).javaClass.getCanonicalName();
    }

    private static String boxed(JavaType type) {
        return type instanceof Scalar scalar ? scalar.boxedClass().getCanonicalName() : type(type);
    }

    private static String text(Object value) {
        // Covers both forms: base64 and dashed.
        if (value instanceof UUID id && id.hashCode() % 2 == 0) {
            byte[] bytes = new byte[16];
            ByteBuffer.wrap(bytes).putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
            return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        }
        return value == Field.Default.NULL ? "null" : value.toString();
    }

    private void addText(boolean isNeeded, String name, Object text) {
        String escaped =
                text.toString().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        add(isNeeded, name, '"' + escaped + '"');
    }

    private void add(boolean isNeeded, String name, Object value) {
        if (isNeeded) {
            attributes.add(name + " = " + value);
        }
    }
}
