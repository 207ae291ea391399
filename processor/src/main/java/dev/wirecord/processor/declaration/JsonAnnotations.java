package dev.wirecord.processor.declaration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.DeclaredType;

/** Reads Jackson's annotations by their simple names, which covers both of its versions, and shaded copies. */
final class JsonAnnotations {

    // Reading the annotations of an annotation loads its class file. A nullness annotation often refers to JSR 305,
    // which is rarely on the class path, and javac's warning about that would fail a build with -Werror.
    private static final Pattern NEVER_A_BUNDLE =
            Pattern.compile("(java|jdk|com\\.fasterxml\\.jackson)\\..*|.*(?i:null)[^.]*");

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

    /**
     * Returns the elements, and then the {@code @JacksonAnnotationsInside} bundles on them at any depth, whose annotations
     * Jackson applies to the elements. Only notes may use this, because released names and codecs ignore bundles.
     */
    static List<Element> withBundles(List<? extends Element> elements) {
        List<Element> all = new ArrayList<>(elements);
        for (int i = 0; i < all.size(); i++) {
            for (AnnotationMirror mirror : all.get(i).getAnnotationMirrors()) {
                Element annotation = mirror.getAnnotationType().asElement();
                if (!NEVER_A_BUNDLE.matcher(annotation.toString()).matches()
                        && isBundle(annotation)
                        && !all.contains(annotation)) {
                    all.add(annotation);
                }
            }
        }
        return all;
    }

    private static boolean isBundle(Element annotation) {
        // Jackson reads annotations by reflection.
        return has(annotation, "JacksonAnnotationsInside")
                && value(annotation, "Retention").filter("RUNTIME"::equals).isPresent();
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

    static boolean isEnabledCreator(AnnotationMirror creator) {
        return !texts(creator, "mode").contains("DISABLED");
    }
}
