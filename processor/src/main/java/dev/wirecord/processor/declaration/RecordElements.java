package dev.wirecord.processor.declaration;

import java.util.List;
import java.util.Objects;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Finds the members of a record. */
final class RecordElements {

    private RecordElements() {}

    /** Returns the components of a record, and none for any other type, for which ecj would throw. */
    static List<? extends RecordComponentElement> components(TypeElement type) {
        return type.getKind() == ElementKind.RECORD ? type.getRecordComponents() : List.of();
    }

    /** Returns the private field of a component: the only place where javac gives its annotations a position. */
    static Element fieldBehind(Element component) {
        for (Element field : ElementFilter.fieldsIn(
                Objects.requireNonNull(component.getEnclosingElement()).getEnclosedElements())) {
            if (field.getKind() == ElementKind.FIELD
                    && field.getSimpleName().contentEquals(component.getSimpleName())) {
                return field;
            }
        }
        return component;
    }

    /** Returns whether arguments need exactly the components' types to select the canonical constructor. */
    static boolean isOverloaded(TypeElement record) {
        List<ExecutableElement> constructors = ElementFilter.constructorsIn(record.getEnclosedElements());
        return constructors.size() > 1 || constructors.stream().anyMatch(ExecutableElement::isVarArgs);
    }
}
