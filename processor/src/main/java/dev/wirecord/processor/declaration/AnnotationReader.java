package dev.wirecord.processor.declaration;

import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Reads the values of one annotation, or of its absence, and remembers where each of them stands. */
public final class AnnotationReader {

    private final Element element;
    private final AnnotationMirror mirror;

    private final Set<String> hidden;

    private AnnotationReader(Element element, AnnotationMirror mirror) {
        this(element, mirror, Set.of());
    }

    private AnnotationReader(Element element, AnnotationMirror mirror, Set<String> hidden) {
        this.hidden = hidden;
        this.element = element;
        this.mirror = mirror;
    }

    /** The annotation of that class on the element; every value is absent when it is not there. */
    public static AnnotationReader of(Element element, Class<?> annotation) {
        for (AnnotationMirror mirror : RecordElements.annotations(element)) {
            TypeElement type = (TypeElement) mirror.getAnnotationType().asElement();
            if (type.getQualifiedName().contentEquals(annotation.getName())) {
                return new AnnotationReader(element, mirror);
            }
        }
        return none(element);
    }

    /** Returns a reader in which every value is absent. */
    static AnnotationReader none(Element element) {
        return new AnnotationReader(element, null);
    }

    /** Returns a reader in which these attributes are absent too. */
    AnnotationReader without(Collection<String> attributes) {
        Set<String> all = new HashSet<>(hidden);
        all.addAll(attributes);
        return new AnnotationReader(element, mirror, all);
    }

    /** Whether a value names something that does not exist, or not yet. Javac reports it if it never does. */
    public boolean isUnresolved() {
        return unresolved().isPresent();
    }

    /**
     * Describes the first attribute that has no usable value. Eclipse's compiler also runs processors on annotations
     * that javac rejects first, with a value of another type, or without a required one.
     */
    Optional<String> unresolved() {
        if (mirror == null) {
            return Optional.empty();
        }
        Element type = mirror.getAnnotationType().asElement();
        if (readValues(mirror).isEmpty()) {
            return Optional.of("a value of @" + type.getSimpleName());
        }
        List<String> written = attributes();
        Stream<ExecutableElement> missing = ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                .filter(each -> !written.contains(each.getSimpleName().toString()) && each.getDefaultValue() == null);
        Stream<ExecutableElement> unusable = elementValues(mirror).entrySet().stream()
                .filter(each -> !isUsable(each.getValue(), each.getKey().getReturnType()))
                .map(Map.Entry::getKey);
        return Stream.concat(unusable, missing)
                .findFirst()
                .map(attribute -> "the `" + attribute.getSimpleName() + "` of @" + type.getSimpleName());
    }

    /** Returns the written values of any annotation, or none if the compiler cannot convert one of them. */
    static Map<? extends ExecutableElement, ? extends AnnotationValue> elementValues(AnnotationMirror mirror) {
        return readValues(mirror).orElse(Map.of());
    }

    private static Optional<Map<? extends ExecutableElement, ? extends AnnotationValue>> readValues(
            AnnotationMirror mirror) {
        try {
            return Optional.of(mirror.getElementValues());
        } catch (RuntimeException e) {
            // Eclipse's compiler throws for a number or a string in a boolean attribute, which it also reports.
            return Optional.empty();
        }
    }

    /** For a constant that it cannot resolve, javac returns a string. Unlike a real one, it prints without quotes. */
    static boolean isUnresolved(AnnotationValue value) {
        return value.getValue() instanceof List<?> values
                ? values.stream().anyMatch(each -> isUnresolved((AnnotationValue) each))
                : value.toString().equals("<error>");
    }

    private static boolean isUsable(AnnotationValue value, TypeMirror attribute) {
        Object content = value.getValue();
        if (attribute instanceof ArrayType array) {
            return content instanceof List<?> values
                    && values.stream().allMatch(each -> isUsable((AnnotationValue) each, array.getComponentType()));
        }
        if (attribute.getKind().isPrimitive()) {
            return attribute.getKind() == TypeKind.BOOLEAN ? content instanceof Boolean : content instanceof Number;
        }
        if (attribute.getKind() != TypeKind.DECLARED) {
            // A class file of a later release may have an attribute that the annotation on the class path lacks.
            return true;
        }
        return switch (TypeNames.qualified(attribute)) {
            case "java.lang.String" -> content instanceof String && !isUnresolved(value);
            case "java.lang.Class" -> content instanceof TypeMirror;
            default ->
                content instanceof VariableElement constant
                        && TypeNames.qualified(constant.asType()).equals(TypeNames.qualified(attribute));
        };
    }

    boolean isPresent() {
        return mirror != null;
    }

    /** The annotation, or the element where there is none. */
    public SourceAnchor anchor() {
        return SourceAnchor.at(element, mirror);
    }

    /** A text as it was written, or {@code absent} where it was not. */
    Located<String> text(String name, String absent) {
        AnnotationValue value = written(name);
        return value == null ? absent(absent) : located(value, (String) value.getValue());
    }

    /** A number as it was written, or {@code absent} where it was not. */
    public Located<Integer> number(String name, int absent) {
        AnnotationValue value = written(name);
        return value == null ? absent(absent) : located(value, ((Number) value.getValue()).intValue());
    }

    /** A flag; false where it was not written. */
    public Located<Boolean> flag(String name) {
        AnnotationValue value = written(name);
        return value == null ? absent(false) : located(value, (Boolean) value.getValue());
    }

    /** A constant of an enum, or {@code absent} where it was not written. */
    public <E extends Enum<E>> Located<E> constant(String name, E absent) {
        AnnotationValue value = written(name);
        if (value == null) {
            return absent(absent);
        }
        String constant = ((VariableElement) value.getValue()).getSimpleName().toString();
        return located(value, Enum.valueOf(absent.getDeclaringClass(), constant));
    }

    /** Returns a class literal; empty if none was written. */
    Optional<Located<TypeMirror>> type(String name) {
        AnnotationValue value = written(name);
        return value != null && value.getValue() instanceof TypeMirror type
                ? Optional.of(located(value, type))
                : Optional.empty();
    }

    /** Returns class literals in braces; empty if none were written. */
    List<Located<TypeMirror>> types(String name) {
        AnnotationValue value = written(name);
        if (value == null || !(value.getValue() instanceof List<?> elements)) {
            return List.of();
        }
        return elements.stream()
                .map(each -> ((AnnotationValue) each).getValue())
                .filter(TypeMirror.class::isInstance)
                .map(type -> located(value, (TypeMirror) type))
                .toList();
    }

    /** Returns the names of the attributes that were written. */
    List<String> attributes() {
        return mirror == null
                ? List.of()
                : elementValues(mirror).keySet().stream()
                        .map(each -> each.getSimpleName().toString())
                        .toList();
    }

    /** Returns the values that were written, by the names of their attributes. */
    Map<String, Object> values() {
        Map<String, Object> values = new HashMap<>();
        if (mirror != null) {
            elementValues(mirror)
                    .forEach((attribute, value) ->
                            values.put(attribute.getSimpleName().toString(), value.getValue()));
        }
        return values;
    }

    /** Texts in braces, or {@code absent} where none were written. */
    public Located<List<String>> texts(String name, List<String> absent) {
        AnnotationValue value = written(name);
        if (value == null) {
            return absent(absent);
        }
        List<String> texts = ((List<?>) value.getValue())
                .stream()
                        .map(each -> (String) ((AnnotationValue) each).getValue())
                        .toList();
        return located(value, texts);
    }

    private <T> Located<T> absent(T value) {
        return new Located<>(value, anchor(), false);
    }

    private <T> Located<T> located(AnnotationValue where, T value) {
        return new Located<>(value, SourceAnchor.at(element, mirror, where), true);
    }

    private AnnotationValue written(String name) {
        if (mirror == null || hidden.contains(name)) {
            return null;
        }
        for (Map.Entry<? extends ExecutableElement, ? extends AnnotationValue> each :
                elementValues(mirror).entrySet()) {
            if (each.getKey().getSimpleName().contentEquals(name)) {
                return isUsable(each.getValue(), each.getKey().getReturnType()) ? each.getValue() : null;
            }
        }
        return null;
    }
}
