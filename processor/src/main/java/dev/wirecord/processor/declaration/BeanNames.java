package dev.wirecord.processor.declaration;

import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;

/** The names that the JavaBeans conventions, Lombok and Kotlin give the accessors of a field; the usual one first. */
final class BeanNames {

    private BeanNames() {}

    static List<String> getters(VariableElement field) {
        List<String> prefixes =
                field.asType().getKind() == TypeKind.BOOLEAN ? List.of("is", "get") : List.of("get", "is");
        return Stream.concat(
                        properties(field).flatMap(property -> prefixes.stream().map(prefix -> prefix + property)),
                        Stream.of(field.getSimpleName().toString()))
                .toList();
    }

    static List<String> setters(VariableElement field) {
        return properties(field).map(property -> "set" + property).toList();
    }

    /** Returns the field name that an error advises for a property. Java rejects some, such as {@code default} or {@code 2xx}. */
    static String adviseField(String property) {
        return SourceVersion.isName(property)
                ? property
                : "value" + capitalize(property) + " (with matching accessors, and `@JsonProperty(\"" + property
                        + "\")` to keep its name in JSON)";
    }

    private static String capitalize(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private static Stream<String> properties(VariableElement field) {
        String name = field.getSimpleName().toString();
        Stream.Builder<String> properties = Stream.builder();
        boolean hasPrefix = name.matches("is\\p{Lu}.*");
        if (hasPrefix && field.asType().getKind() == TypeKind.BOOLEAN) {
            properties.add(name.substring("is".length()));
        }
        properties.add(capitalize(name));
        if (name.length() > 1 && Character.isUpperCase(name.charAt(1))) {
            // The JavaBeans specification gives xCoordinate the getter getxCoordinate.
            properties.add(name);
        }
        if (hasPrefix) {
            properties.add(name.substring("is".length()));
        }
        return properties.build().distinct();
    }
}
