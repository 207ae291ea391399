package dev.wirecord.processor.companion;

import java.util.List;
import java.util.stream.Stream;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;

/**
 * Finds annotations for which another processor may generate a builder. A false positive only delays our builders by one
 * round, so this needs none of that processor's naming rules or options.
 */
final class BuilderAnnotations {

    private static final List<String> UNRELATED =
            List.of("java.", "javax.", "dev.wirecord.annotation.", "org.jspecify.");

    private BuilderAnnotations() {}

    /** Returns whether the sources of the round have any annotation that may request a builder. */
    static boolean arePossibleIn(RoundEnvironment round) {
        return candidates(round).findAny().isPresent();
    }

    /** Returns whether one of those annotations, or one of its meta-annotations, is named after builders. */
    static boolean areLikelyIn(RoundEnvironment round) {
        return candidates(round)
                .flatMap(type -> Stream.concat(Stream.of(type), annotations(type.asElement())))
                // Lombok's builders are nested classes, so they never have the name of one of ours.
                .anyMatch(type -> hasBuilderName(type) && !type.toString().startsWith("lombok."));
    }

    private static Stream<DeclaredType> candidates(RoundEnvironment round) {
        return round.getRootElements().stream().flatMap(BuilderAnnotations::candidates);
    }

    private static Stream<DeclaredType> candidates(Element element) {
        // On a record, any annotation can be a builder template. Elsewhere its name decides: @RecordBuilder.Include.
        Stream<DeclaredType> own =
                annotations(element).filter(type -> element.getKind() == ElementKind.RECORD || hasBuilderName(type));
        return element instanceof TypeElement
                ? Stream.concat(own, element.getEnclosedElements().stream().flatMap(BuilderAnnotations::candidates))
                : own;
    }

    private static Stream<DeclaredType> annotations(Element element) {
        return element.getAnnotationMirrors().stream()
                .map(AnnotationMirror::getAnnotationType)
                .filter(type -> UNRELATED.stream().noneMatch(type.toString()::startsWith));
    }

    private static boolean hasBuilderName(DeclaredType annotation) {
        return annotation.toString().contains("Build");
    }
}
