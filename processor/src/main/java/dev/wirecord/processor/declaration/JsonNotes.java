package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.processor.conversion.SealedConversion;
import dev.wirecord.processor.diagnostic.ClassProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
 * Reports where the stored fields of a class differ from Jackson's properties. These are notes, because such classes have
 * been released, and a mapper's configuration can overrule what the compiler sees.
 */
final class JsonNotes {

    private final ReadContext context;
    private final ClassHierarchy hierarchy;
    private final TypeElement type;

    JsonNotes(ReadContext context, ClassHierarchy hierarchy) {
        this.context = context;
        this.hierarchy = hierarchy;
        this.type = hierarchy.type();
    }

    /** Checks the fields of the class. */
    void check() {
        // Without Jackson, or without any visible property, no mapper with Jackson's defaults writes the class.
        boolean isBean = hasJackson()
                && hierarchy.fields().stream()
                        .anyMatch(field -> isVisible(field) && omission(field).isEmpty())
                && ClassHierarchy.withSupertypes(type).noneMatch(each -> JsonAnnotations.has(each, "JsonAutoDetect"));
        for (VariableElement field : hierarchy.fields()) {
            if (field.getModifiers().contains(Modifier.TRANSIENT)) {
                checkTransient(field);
            } else if (mayBeSecret(context, field) && !new ClassChecks(context, hierarchy).isExcluded(field)) {
                omission(field)
                        .or(() -> Optional.of("it has no public getter").filter(any -> isBean && !isVisible(field)))
                        .ifPresent(reason -> context.report(
                                SourceAnchor.at(field),
                                ClassProblem.CLASS_FIELD_OMITTED,
                                field.getSimpleName(),
                                type.getSimpleName(),
                                reason));
            }
        }
    }

    private boolean hasJackson() {
        try {
            return context.elements().getTypeElement("com.fasterxml.jackson.annotation.JsonProperty") != null;
        } catch (RuntimeException e) {
            // Eclipse's compiler throws for a missing type that a class file refers to, as TaggedFields does.
            return false;
        }
    }

    /** Returns whether a field holds data, and has no annotation that shows that it is meant to be stored. */
    static boolean mayBeSecret(ReadContext context, VariableElement field) {
        return !ClassHierarchy.typeOf(field).equals(SealedConversion.TAGGED_FIELDS)
                && !context.annotation(field, KafkaField.class).isPresent();
    }

    private void checkTransient(VariableElement field) {
        List<Element> members = PropertyNames.members(field, type).toList();
        boolean hasSetter = members.stream()
                .anyMatch(member -> member instanceof ExecutableElement method
                        && method.getParameters().size() == 1);
        boolean isProperty =
                isAnnotated(members) || (hasSetter && members.stream().anyMatch(JsonNotes::isBeanGetter));
        if (isProperty && omission(field).isEmpty()) {
            context.report(
                    SourceAnchor.at(field),
                    ClassProblem.CLASS_PROPERTY_TRANSIENT,
                    field.getSimpleName(),
                    type.getSimpleName());
        }
    }

    private boolean isVisible(VariableElement field) {
        List<Element> members = PropertyNames.members(field, type).toList();
        return field.getModifiers().contains(Modifier.PUBLIC)
                || isAnnotated(members)
                || members.stream().anyMatch(JsonNotes::isBeanGetter);
    }

    private static boolean isAnnotated(List<Element> members) {
        return members.stream()
                .filter(member -> member.getKind() != ElementKind.PARAMETER)
                .flatMap(member -> member.getAnnotationMirrors().stream())
                .map(JsonAnnotations::name)
                .anyMatch(name -> name.matches("Json(Property|Getter|Serialize|View|Format|Unwrapped|Value|RawValue)"));
    }

    private static boolean isBeanGetter(Element member) {
        return member instanceof ExecutableElement method
                && method.getParameters().isEmpty()
                && method.getModifiers().contains(Modifier.PUBLIC)
                && method.getSimpleName().toString().matches("(get|is).+");
    }

    /** Returns why an annotation keeps a field out of the JSON. */
    private Optional<String> omission(VariableElement field) {
        List<String> names = names(field, hierarchy, context);
        Stream<Element> valueType =
                field.asType() instanceof DeclaredType declared ? Stream.of(declared.asElement()) : Stream.empty();
        Stream<AnnotationMirror> own = PropertyNames.members(field, type)
                .<AnnotationMirror>flatMap(member -> member.getAnnotationMirrors().stream())
                .filter(JsonNotes::omitsMember);
        Stream<AnnotationMirror> listed = ClassHierarchy.withSupertypes(type)
                .<AnnotationMirror>flatMap(each -> each.getAnnotationMirrors().stream())
                .filter(mirror -> omitsProperty(mirror, names));
        Stream<AnnotationMirror> ignoredType = valueType
                .flatMap(each -> JsonAnnotations.find(each, "JsonIgnoreType").stream())
                .filter(mirror -> !JsonAnnotations.texts(mirror, "value").contains("false"));
        return Stream.of(own, listed, ignoredType)
                .flatMap(mirrors -> mirrors)
                .map(mirror -> "of @" + JsonAnnotations.name(mirror))
                .findFirst();
    }

    private static List<String> names(VariableElement field, ClassHierarchy owner, ReadContext context) {
        String getter = PropertyNames.members(field, owner.type())
                .filter(JsonNotes::isBeanGetter)
                .map(method -> method.getSimpleName().toString())
                .findFirst()
                .orElse(null);
        return new JsonNamesReader(context.elements(), owner).properties(field, getter);
    }

    /** Returns whether an annotation on a field or accessor keeps it out of the JSON that is written. */
    static boolean omitsMember(AnnotationMirror mirror) {
        return switch (JsonAnnotations.name(mirror)) {
            case "JsonIgnore", "JsonbTransient" ->
                !JsonAnnotations.texts(mirror, "value").contains("false");
            case "JsonProperty" -> JsonAnnotations.texts(mirror, "access").contains("WRITE_ONLY");
            default -> false;
        };
    }

    /** Returns whether an annotation with a list of properties omits the one that has these names. */
    private static boolean omitsProperty(AnnotationMirror mirror, List<String> names) {
        List<String> listed = JsonAnnotations.texts(mirror, "value");
        return switch (JsonAnnotations.name(mirror)) {
            case "JsonIgnoreProperties" -> names.stream().anyMatch(name -> ignores(mirror, name));
            case "JsonIncludeProperties" -> !listed.isEmpty() && names.stream().noneMatch(listed::contains);
            default -> false;
        };
    }

    /** Returns whether an annotation is a {@code @JsonIgnoreProperties} that keeps a property from being written. */
    static boolean ignores(AnnotationMirror mirror, String property) {
        return JsonAnnotations.name(mirror).equals("JsonIgnoreProperties")
                && JsonAnnotations.texts(mirror, "value").contains(property)
                && !JsonAnnotations.texts(mirror, "allowGetters").contains("true");
    }

    /** Reports the fields inside a field's value that an annotation on that field omits. */
    static void checkReferrer(ReadContext context, VariableElement referrer, TypeElement owner, TypeMirror type) {
        List<AnnotationMirror> mirrors = PropertyNames.members(referrer, owner)
                .<AnnotationMirror>flatMap(member -> member.getAnnotationMirrors().stream())
                .filter(mirror -> JsonAnnotations.name(mirror).endsWith("Properties"))
                .toList();
        if (mirrors.isEmpty()) {
            return;
        }
        List<ClassHierarchy> values = Adapter.candidates(type)
                .filter(DeclaredType.class::isInstance)
                .map(each -> (TypeElement) ((DeclaredType) each).asElement())
                .filter(each -> each.getKind() == ElementKind.RECORD || ClassHierarchy.isConcrete(each))
                .map(ClassHierarchy::of)
                .toList();
        for (ClassHierarchy value : values) {
            for (VariableElement field : value.storedFields()) {
                mirrors.stream()
                        .filter(mirror ->
                                mayBeSecret(context, field) && omitsProperty(mirror, names(field, value, context)))
                        .limit(1)
                        .forEach(mirror -> context.report(
                                SourceAnchor.at(referrer),
                                ClassProblem.CLASS_FIELD_OMITTED_HERE,
                                field.getSimpleName(),
                                value.type().getSimpleName(),
                                JsonAnnotations.name(mirror),
                                referrer.getSimpleName()));
            }
        }
    }

    /** Reports a constructor or factory method that the codec calls and Jackson does not. */
    void checkCreator(ExecutableElement chosen) {
        List<ExecutableElement> all = ClassHierarchy.creators(type);
        List<ExecutableElement> annotated =
                all.stream().filter(JsonAnnotations::isCreator).toList();
        List<ExecutableElement> used = annotated.isEmpty()
                ? all.stream().filter(each -> each.getParameters().isEmpty()).toList()
                : annotated;
        if (!used.isEmpty() && !used.contains(chosen) && !JsonAnnotations.has(chosen, "ConstructorProperties")) {
            context.report(
                    SourceAnchor.at(type),
                    ClassProblem.CLASS_CONSTRUCTOR_DIFFERS,
                    signature(chosen),
                    signature(used.get(0)));
        }
    }

    private String signature(ExecutableElement creator) {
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
