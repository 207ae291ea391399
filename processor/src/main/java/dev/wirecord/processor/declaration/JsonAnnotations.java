package dev.wirecord.processor.declaration;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.DeclaredType;

/** Reads Jackson's annotations by their simple names, which covers both of its versions, and shaded copies. */
final class JsonAnnotations {

    private JsonAnnotations() {}

    static Optional<AnnotationMirror> find(Element element, String annotation) {
        return element.getAnnotationMirrors().stream()
                .filter(mirror -> name(mirror).equals(annotation))
                .map(AnnotationMirror.class::cast)
                .findFirst();
    }

    /** Returns the annotations of that name on any of the elements. */
    static Stream<AnnotationMirror> all(List<Element> elements, String annotation) {
        return elements.stream().flatMap(element -> find(element, annotation).stream());
    }

    static boolean has(Element element, String annotation) {
        return find(element, annotation).isPresent();
    }

    static String name(AnnotationMirror mirror) {
        return mirror.getAnnotationType().asElement().getSimpleName().toString();
    }

    /** Returns the written values of an attribute, which may be an array. */
    static Stream<Object> values(AnnotationMirror mirror, String attribute) {
        return AnnotationReader.elementValues(mirror).entrySet().stream()
                .filter(entry -> entry.getKey().getSimpleName().contentEquals(attribute))
                .map(entry -> entry.getValue().getValue())
                .flatMap(value -> value instanceof List<?> list
                        ? list.stream().map(each -> ((AnnotationValue) each).getValue())
                        : Stream.of(value));
    }

    /** Returns the values as texts; a constant or a class is its simple name. */
    static List<String> texts(AnnotationMirror mirror, String attribute) {
        return values(mirror, attribute)
                .map(value -> value instanceof DeclaredType type ? type.asElement() : value)
                .map(value -> value instanceof Element named ? named.getSimpleName() : value)
                .map(Object::toString)
                .toList();
    }

    /** Returns the non-empty {@code value} of an annotation on an element. */
    static Optional<String> value(Element element, String annotation) {
        return find(element, annotation)
                .flatMap(mirror -> texts(mirror, "value").stream().findFirst())
                .filter(value -> !value.isEmpty());
    }

    /** Returns whether Jackson creates instances with a constructor or static method because of its annotations. */
    static boolean isCreator(ExecutableElement method) {
        return find(method, "JsonCreator")
                .map(JsonAnnotations::isEnabledCreator)
                .orElseGet(() -> method.getSimpleName().contentEquals("<init>")
                        && !method.getParameters().isEmpty()
                        && method.getParameters().stream().allMatch(parameter -> has(parameter, "JsonProperty")));
    }

    /** Returns whether an annotation with a boolean {@code value} is switched on. */
    static boolean isEnabled(AnnotationMirror mirror) {
        return !texts(mirror, "value").contains("false");
    }

    static boolean isEnabledCreator(AnnotationMirror creator) {
        return !texts(creator, "mode").contains("DISABLED");
    }
}
