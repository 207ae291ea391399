package dev.wirecord.processor.declaration;

import com.palantir.javapoet.ClassName;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.Elements;

/**
 * Finds the source of an enum constant or a sealed case.
 *
 * @param hasSource tests whether a declaration is compiled from its source
 */
public record ConstantSources(Elements elements, Predicate<Element> hasSource) {

    /** Returns the position of a constant or case by its Java name; empty if it is only in a class file. */
    public Optional<SourceAnchor> find(ClassName type, String name) {
        return Stream.ofNullable(elements.getTypeElement(type.canonicalName()))
                .flatMap(ConstantSources::members)
                .filter(member -> member.getSimpleName().contentEquals(name))
                .findFirst()
                .filter(hasSource)
                .map(SourceAnchor::at);
    }

    private static Stream<Element> members(TypeElement type) {
        return type.getKind() == ElementKind.ENUM
                ? type.getEnclosedElements().stream()
                        .filter(member -> member.getKind() == ElementKind.ENUM_CONSTANT)
                        .map(Element.class::cast)
                : type.getPermittedSubclasses().stream().map(each -> ((DeclaredType) each).asElement());
    }
}
