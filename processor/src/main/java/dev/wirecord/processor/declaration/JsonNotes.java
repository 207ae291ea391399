package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.processor.conversion.SealedConversion;
import dev.wirecord.processor.diagnostic.ClassProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.Collection;
import java.util.List;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/**
 * Reports where the stored fields of a record or class differ from Jackson's properties. These are notes, because such classes have
 * been released, and a mapper's configuration can overrule what the compiler sees.
 */
final class JsonNotes {

    private final ReadContext context;
    private final TypeElement type;

    JsonNotes(ReadContext context, TypeElement type) {
        this.context = context;
        this.type = type;
    }

    /** Checks the properties of the type. */
    void check() {
        Collection<Property> properties = context.properties(type).values();
        // Without Jackson, or without any visible property, no mapper with Jackson's defaults writes the class.
        boolean hasJackson = context.hasType("com.fasterxml.jackson.annotation.JsonProperty");
        boolean isBean = hasJackson
                && properties.stream().anyMatch(each -> isVisible(each) && each.omission() == null)
                && context.bundles().addTo(ClassHierarchy.withSupertypes(type).toList()).stream()
                        .noneMatch(each -> JsonAnnotations.has(each, "JsonAutoDetect"));
        for (Property property : properties) {
            if (!property.isStored()) {
                checkTransient(property);
            } else if (mayBeSecret(property)) {
                checkOmitted(property, isBean);
            }
            boolean isInJson = hasJackson && isVisible(property) && property.omission() == null;
            if (context.isByName() && isInJson && property.isStored() && holdsData(property)) {
                StoredNameNotes.checkProperty(context, property);
            }
        }
    }

    private void checkOmitted(Property property, boolean isBean) {
        JsonOmission omission = property.omission();
        if (omission != null && type.getKind() == ElementKind.RECORD) {
            report(property, ClassProblem.RECORD_COMPONENT_OMITTED, omission.annotation());
        } else if (omission != null && omission.isDirect()) {
            report(property, ClassProblem.CLASS_FIELD_IGNORED, omission.annotation());
        } else if (omission != null) {
            report(property, ClassProblem.CLASS_FIELD_OMITTED, "of " + omission.annotation());
        } else if (isBean && !isVisible(property)) {
            report(property, ClassProblem.CLASS_FIELD_OMITTED, "it has no public getter");
        }
    }

    private void report(Property property, ClassProblem problem, String detail) {
        context.report(SourceAnchor.at(property.field()), problem, property.name(), type.getSimpleName(), detail);
    }

    /** Returns whether a field holds data, and has no annotation that shows that it is meant to be stored. */
    private boolean mayBeSecret(Property property) {
        return holdsData(property)
                && !context.annotation(property.field(), KafkaField.class).isPresent();
    }

    private static boolean holdsData(Property property) {
        return !ClassHierarchy.typeOf(property.field()).equals(SealedConversion.TAGGED_FIELDS);
    }

    private void checkTransient(Property property) {
        List<Element> members = property.members();
        boolean hasSetter = members.stream()
                .anyMatch(member -> member instanceof ExecutableElement method
                        && method.getParameters().size() == 1);
        boolean isProperty = isAnnotated(members)
                || (hasSetter && JsonNaming.beanGetter(members).isPresent());
        if (isProperty && property.omission() == null) {
            report(property, ClassProblem.CLASS_PROPERTY_TRANSIENT, "");
        }
    }

    private boolean isVisible(Property property) {
        return type.getKind() == ElementKind.RECORD
                || property.field().getModifiers().contains(Modifier.PUBLIC)
                || isAnnotated(property.members())
                || JsonNaming.beanGetter(property.members()).isPresent();
    }

    private boolean isAnnotated(List<Element> members) {
        List<Element> accessors = members.stream()
                .filter(member -> member.getKind() != ElementKind.PARAMETER)
                .toList();
        return context.bundles().addTo(accessors).stream()
                .flatMap(member -> member.getAnnotationMirrors().stream())
                .map(JsonAnnotations::name)
                .anyMatch(name -> name.matches("Json(Property|Getter|Serialize|View|Format|Unwrapped|Value|RawValue)"));
    }

    /** Reports the fields inside a field's value that an annotation on that field omits. */
    void checkReferrer(VariableElement referrer, TypeMirror referred) {
        List<AnnotationMirror> mirrors = context
                .bundles()
                .addTo(context.property(type, referrer).members())
                .stream()
                .<AnnotationMirror>flatMap(member -> member.getAnnotationMirrors().stream())
                .filter(mirror -> JsonAnnotations.name(mirror).endsWith("Properties"))
                .toList();
        if (mirrors.isEmpty()) {
            return;
        }
        List<TypeElement> values = Adapter.candidates(referred)
                .filter(DeclaredType.class::isInstance)
                .map(each -> (TypeElement) ((DeclaredType) each).asElement())
                .filter(each -> each.getKind() == ElementKind.RECORD || ClassHierarchy.isConcrete(each))
                .toList();
        for (TypeElement value : values) {
            for (Property property : context.properties(value).values()) {
                mirrors.stream()
                        .filter(mirror -> property.isStored()
                                && mayBeSecret(property)
                                && JsonOmission.omitsProperty(mirror, property.jsonNames()))
                        .limit(1)
                        .forEach(mirror -> context.report(
                                SourceAnchor.at(referrer),
                                ClassProblem.CLASS_FIELD_OMITTED_HERE,
                                property.name(),
                                value.getSimpleName(),
                                JsonAnnotations.name(mirror),
                                referrer.getSimpleName()));
            }
        }
    }

    /** Reports a constructor or factory method that the codec calls and Jackson does not. */
    void checkCreator(ExecutableElement chosen) {
        List<ExecutableElement> all = ClassHierarchy.creators(type);
        List<ExecutableElement> annotated = all.stream().filter(this::isCreator).toList();
        List<ExecutableElement> used = annotated.isEmpty()
                ? all.stream().filter(each -> each.getParameters().isEmpty()).toList()
                : annotated;
        if (!used.isEmpty() && !used.contains(chosen) && !JsonAnnotations.has(chosen, "ConstructorProperties")) {
            context.report(
                    SourceAnchor.at(type),
                    ClassProblem.CLASS_CONSTRUCTOR_DIFFERS,
                    signature(type, chosen),
                    signature(type, used.get(0)));
        }
    }

    private boolean isCreator(ExecutableElement method) {
        return JsonAnnotations.all(context.bundles().addTo(List.of(method)), "JsonCreator")
                .findFirst()
                .map(JsonAnnotations::isEnabledCreator)
                .orElseGet(() -> JsonAnnotations.isCreator(method));
    }

    /** Returns a constructor or factory method as diagnostics name it. */
    static String signature(TypeElement type, ExecutableElement creator) {
        String name = creator.getKind() == ElementKind.CONSTRUCTOR ? "" : "." + creator.getSimpleName();
        return type.getSimpleName() + name + "("
                + String.join(
                        ", ",
                        creator.getParameters().stream()
                                .map(parameter -> TypeNames.simple(parameter.asType()))
                                .toList())
                + ")";
    }
}
