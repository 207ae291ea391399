package dev.wirecord.processor.declaration;

import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeVariableName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.TypeParameterElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;

/** Names of types, for comparisons and diagnostics. */
final class TypeNames {

    private TypeNames() {}

    /**
     * Returns the name of any type. Use this instead of {@link TypeName#get(TypeMirror)}, which throws for some unresolved
     * types: javac can call a missing generic type {@code <any>}.
     */
    static TypeName of(TypeMirror type) {
        // A type variable is the only TypeName that accepts any text.
        return unresolvedPart(type).isPresent() ? TypeVariableName.get(type.toString()) : TypeName.get(type);
    }

    /** Returns the first type that the compiler has not resolved, among a type and those that it consists of. */
    static Optional<TypeMirror> unresolvedPart(TypeMirror type) {
        Set<Element> variables = new HashSet<>();
        Deque<TypeMirror> remaining = new ArrayDeque<>(List.of(type));
        while (!remaining.isEmpty()) {
            TypeMirror each = remaining.remove();
            switch (each.getKind()) {
                case ERROR -> {
                    return Optional.of(each);
                }
                case ARRAY -> remaining.add(((ArrayType) each).getComponentType());
                case DECLARED -> {
                    remaining.addAll(((DeclaredType) each).getTypeArguments());
                    remaining.add(((DeclaredType) each).getEnclosingType());
                }
                case WILDCARD ->
                    Stream.of(((WildcardType) each).getExtendsBound(), ((WildcardType) each).getSuperBound())
                            .filter(Objects::nonNull)
                            .forEach(remaining::add);
                case TYPEVAR -> {
                    if (((TypeVariable) each).asElement() instanceof TypeParameterElement variable
                            && variables.add(variable)) {
                        remaining.addAll(variable.getBounds());
                    }
                }
                default -> {}
            }
        }
        return Optional.empty();
    }

    /** Returns the classes that generated code names when it spells a type. */
    static Stream<TypeElement> classes(TypeMirror type) {
        return switch (type.getKind()) {
            case ARRAY -> classes(((ArrayType) type).getComponentType());
            case WILDCARD ->
                Stream.of(((WildcardType) type).getExtendsBound(), ((WildcardType) type).getSuperBound())
                        .filter(Objects::nonNull)
                        .flatMap(TypeNames::classes);
            case DECLARED ->
                Stream.concat(
                        Stream.of((TypeElement) ((DeclaredType) type).asElement()),
                        ((DeclaredType) type).getTypeArguments().stream().flatMap(TypeNames::classes));
            default -> Stream.empty();
        };
    }

    /** Returns the qualified name without type arguments and annotations. */
    static String qualified(TypeMirror type) {
        return type instanceof DeclaredType declared
                ? ((TypeElement) declared.asElement()).getQualifiedName().toString()
                : of(type).toString();
    }

    /** Returns the type as it is written with imports. */
    static String simple(TypeMirror type) {
        return simple(of(type));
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
