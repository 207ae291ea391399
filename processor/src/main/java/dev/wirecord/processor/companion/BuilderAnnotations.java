package dev.wirecord.processor.companion;

import java.util.List;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;

/**
 * Finds annotations for which another processor may generate a builder. A false positive only delays our builders by one
 * round, so this needs none of that processor's naming rules or options.
 */
final class BuilderAnnotations {

    private static final List<String> UNRELATED =
            List.of("java.", "javax.", "dev.wirecord.annotation.", "org.jspecify.");

    private BuilderAnnotations() {}

    /** Returns whether the sources of the round have such an annotation. */
    static boolean occurIn(RoundEnvironment round) {
        return round.getRootElements().stream().anyMatch(BuilderAnnotations::occurIn);
    }

    private static boolean occurIn(Element element) {
        // On a record, any annotation can be a builder template. Elsewhere its name decides: @RecordBuilder.Include.
        boolean isAnnotated = element.getAnnotationMirrors().stream()
                .map(mirror -> mirror.getAnnotationType().toString())
                .filter(name -> UNRELATED.stream().noneMatch(name::startsWith))
                .anyMatch(name -> element.getKind() == ElementKind.RECORD || name.contains("Build"));
        return isAnnotated
                || (element instanceof TypeElement
                        && element.getEnclosedElements().stream().anyMatch(BuilderAnnotations::occurIn));
    }
}
