package dev.wirecord.processor.diagnostic;

import dev.wirecord.processor.compiler.EclipseInternals;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;

/**
 * Finds source positions that Eclipse's compiler can report. It has none for a package, a record, an enum constant or an element
 * from a class file. Since ecj 3.42, it has none for a record's components and implicit members either.
 */
final class EclipsePlaces {

    private EclipsePlaces() {}

    /** Returns the anchor if it has a position, or else the nearest element of its source file that has one. */
    static Optional<SourceAnchor> nearest(SourceAnchor anchor) {
        if (EclipseInternals.hasPosition(anchor.element())) {
            return Optional.of(anchor);
        }
        return Stream.iterate(anchor.element(), EclipsePlaces::isInType, Element::getEnclosingElement)
                .flatMap(EclipsePlaces::withMembers)
                .filter(EclipseInternals::hasPosition)
                .findFirst()
                .map(SourceAnchor::at);
    }

    private static boolean isInType(Element element) {
        return element != null && element.getKind() != ElementKind.PACKAGE && element.getKind() != ElementKind.MODULE;
    }

    /** Lists an element, then its constructors, which have its name, and then its other members. */
    private static Stream<Element> withMembers(Element element) {
        Stream<? extends Element> members =
                element instanceof TypeElement ? element.getEnclosedElements().stream() : Stream.empty();
        return Stream.concat(
                Stream.of(element),
                members.sorted(Comparator.comparing(member -> member.getKind() != ElementKind.CONSTRUCTOR)));
    }
}
