package dev.wirecord.processor.declaration;

import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.compiler.EclipseInternals;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/** Finds the members of a record. */
final class RecordElements {

    private RecordElements() {}

    /** Returns the components of a record, and none for any other type, for which ecj would throw. */
    static List<? extends RecordComponentElement> components(TypeElement type) {
        return type.getKind() == ElementKind.RECORD ? type.getRecordComponents() : List.of();
    }

    /** Returns the private field of a component: the only place where javac gives its annotations a position. */
    static Element fieldBehind(Element component) {
        if (component.getKind() == ElementKind.FIELD) {
            return component;
        }
        for (Element field : ElementFilter.fieldsIn(
                Objects.requireNonNull(component.getEnclosingElement()).getEnclosedElements())) {
            if (field.getKind() == ElementKind.FIELD
                    && field.getSimpleName().contentEquals(component.getSimpleName())) {
                return field;
            }
        }
        return component;
    }

    /**
     * Returns the annotations of an element, and under ecj also those of a field's component. In recent versions, the first
     * annotation with an enum value in a compilation does not reach the field.
     */
    static List<AnnotationMirror> annotations(Element element) {
        List<AnnotationMirror> annotations = new ArrayList<>(element.getAnnotationMirrors());
        if (element.getKind() == ElementKind.FIELD
                && EclipseInternals.owns(element)
                && element.getEnclosingElement() instanceof TypeElement owner) {
            components(owner).stream()
                    .filter(component -> component.getSimpleName().contentEquals(element.getSimpleName()))
                    .forEach(component -> annotations.addAll(component.getAnnotationMirrors()));
        }
        return annotations;
    }

    /** Returns whether a record declares its canonical constructor. A class file does not tell, so it may. */
    static boolean hasOwnConstructor(Elements elements, TypeElement record) {
        List<TypeName> components =
                components(record).stream().map(ClassHierarchy::typeOf).toList();
        return ElementFilter.constructorsIn(record.getEnclosedElements()).stream()
                .filter(each -> each.getParameters().stream()
                        .map(ClassHierarchy::typeOf)
                        .toList()
                        .equals(components))
                .anyMatch(canonical -> EclipseInternals.isExplicit(elements, canonical));
    }

    /** Returns whether arguments need exactly the components' types to select the canonical constructor. */
    static boolean isOverloaded(TypeElement record) {
        List<ExecutableElement> constructors = ElementFilter.constructorsIn(record.getEnclosedElements());
        return constructors.size() > 1 || constructors.stream().anyMatch(ExecutableElement::isVarArgs);
    }
}
