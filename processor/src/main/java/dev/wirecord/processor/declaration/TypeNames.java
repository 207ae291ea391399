package dev.wirecord.processor.declaration;

import com.palantir.javapoet.TypeName;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/** Names of types, for comparisons and diagnostics. */
final class TypeNames {

    private TypeNames() {}

    /** Returns the qualified name without type arguments and annotations. */
    static String qualified(TypeMirror type) {
        return type instanceof DeclaredType declared
                ? ((TypeElement) declared.asElement()).getQualifiedName().toString()
                : TypeName.get(type).toString();
    }

    /** Returns the type as it is written with imports. */
    static String simple(TypeMirror type) {
        return simple(TypeName.get(type));
    }

    /** Returns the type as it is written with imports. */
    static String simple(TypeName name) {
        return name.toString().replaceAll("\\b[a-z]\\w*\\.", "");
    }

    /** Returns the schema name of a component: in ASCII, and with each word of snake case capitalized. */
    static String fieldName(String component) {
        String joined = Stream.of(AsciiNames.of(component).split("_", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
        return joined.isEmpty() ? component : joined;
    }

    /** Returns the nearest name that Kafka allows for a field: ASCII letters and digits, starting with a capital. */
    static String kafkaName(String name) {
        String allowed = name.replaceAll("[^A-Za-z0-9]", "").replaceFirst("^[0-9]*", "");
        return allowed.isEmpty() ? "Field" : Character.toUpperCase(allowed.charAt(0)) + allowed.substring(1);
    }

    /** Returns the schema name for a name in JSON. */
    static String fromJson(String name) {
        return fieldName(AsciiNames.of(name).replaceAll("[^A-Za-z0-9]", "_"));
    }
}
