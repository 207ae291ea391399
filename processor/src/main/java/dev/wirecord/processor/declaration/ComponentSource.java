package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.KafkaField;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeMirror;

/** The source text of a record component, which advice edits and prints for the user to paste. Immutable. */
public final class ComponentSource {

    // Compilers list attributes in different orders.
    private static final List<String> FIRST = List.of("after", "versions", "tag", "tagged", "nullable");
    private static final Comparator<String> ORDER = Comparator.<String>comparingInt(
                    name -> FIRST.contains(name) ? FIRST.indexOf(name) : FIRST.size())
            .thenComparing(Comparator.naturalOrder());

    private final Map<String, String> attributes = new TreeMap<>(ORDER);
    private final String type;
    private final String name;

    private ComponentSource(Map<String, String> attributes, String type, String name) {
        this.attributes.putAll(attributes);
        this.type = type;
        this.name = name;
    }

    /** Returns a component without {@code @KafkaField}. Its type is empty if only the user knows it. */
    public static ComponentSource of(String type, String name) {
        return new ComponentSource(Map.of(), type, name);
    }

    /** Returns a component as it is declared, with the simple names of its types. */
    public static ComponentSource of(FieldDeclaration field) {
        Map<String, String> attributes = new TreeMap<>();
        AnnotationReader.of(field.anchor().element(), KafkaField.class)
                .values()
                .forEach((attribute, value) -> attributes.put(attribute, literal(value)));
        if (!field.flexible().written()) {
            // A discarded range can become an error when the advice changes the field's versions.
            attributes.remove("flexible");
        }
        String type = TypeNames.simple(field.declared().type().name()).strip();
        return new ComponentSource(attributes, type, field.component().replaceFirst(".*\\.", ""));
    }

    public String name() {
        return name;
    }

    /** Returns the type without its annotations. */
    public String type() {
        return type.replaceAll(" ?@\\w+ ", "");
    }

    /** Returns the attributes of {@code @KafkaField}, with their values as Java expressions. */
    public Map<String, String> attributes() {
        return Collections.unmodifiableMap(attributes);
    }

    public boolean has(String attribute) {
        return attributes.containsKey(attribute);
    }

    /** Returns whether the component has {@code nullable = "none"}. */
    public boolean isStatedNonNull() {
        return literal("none").equals(attributes.get("nullable"));
    }

    public boolean isIgnorable() {
        return "true".equals(attributes.get("ignorable"));
    }

    /** Returns a copy with an attribute whose value is a Java expression. */
    public ComponentSource with(String attribute, Object expression) {
        ComponentSource copy = new ComponentSource(attributes, type, name);
        copy.attributes.put(attribute, expression.toString());
        return copy;
    }

    /** Returns a copy with an attribute whose value is a string. */
    public ComponentSource withText(String attribute, Object text) {
        return with(attribute, literal(text.toString()));
    }

    public ComponentSource without(String... removed) {
        ComponentSource copy = new ComponentSource(attributes, type, name);
        List.of(removed).forEach(copy.attributes::remove);
        return copy;
    }

    public ComponentSource withName(String newName) {
        return new ComponentSource(attributes, type, newName);
    }

    /** Returns a copy whose type is an {@code Optional} of this one, which must not be a primitive. */
    public ComponentSource asOptional() {
        return new ComponentSource(attributes, "Optional<" + type() + ">", name);
    }

    /** Returns a field that is declared as a primitive with its box instead, and without a default. */
    public static ComponentSource boxed(FieldDeclaration field) {
        ComponentSource source = of(field).without("defaultValue", "nullable");
        return new ComponentSource(
                source.attributes,
                TypeNames.simple(field.declared().type().name().box()),
                source.name);
    }

    private static String literal(Object value) {
        if (value instanceof TypeMirror type) {
            return TypeNames.simple(type) + ".class";
        }
        if (value instanceof VariableElement constant) {
            return TypeNames.simple(constant.asType()) + "." + constant.getSimpleName();
        }
        if (!(value instanceof String text)) {
            return value.toString();
        }
        StringBuilder quoted = new StringBuilder("\"");
        text.chars().forEach(c -> {
            if (Character.isISOControl(c)) {
                // Octal, because javac takes the Unicode escape of a line feed for the end of the line.
                quoted.append(String.format(Locale.ROOT, "\\%03o", c));
            } else {
                quoted.append(c == '"' || c == '\\' ? "\\" : "").append((char) c);
            }
        });
        return quoted.append('"').toString();
    }

    /** Returns the component in backticks, or in words if its type is unknown. */
    public String describe() {
        if (!type.isEmpty()) {
            return "`" + this + "`";
        }
        return name + " with its former type" + (attributes.isEmpty() ? "" : " and `" + annotation() + "`");
    }

    /** Returns the component's {@code @KafkaField}, which is the same in Java and Kotlin. */
    public String annotation() {
        return attributes.entrySet().stream()
                .map(attribute -> attribute.getKey() + " = " + attribute.getValue())
                .collect(Collectors.joining(", ", "@KafkaField(", ")"));
    }

    @Override
    public String toString() {
        return (attributes.isEmpty() ? "" : annotation() + " ") + type + " " + name;
    }
}
