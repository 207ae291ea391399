package dev.wirecord.processor.declaration;

import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.diagnostic.TypeProblem;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

/** Finds the schema name of a field in an event by name. It follows the field's name in JSON. */
final class PropertyNames {

    private PropertyNames() {}

    /**
     * Returns the name of a field without {@code @KafkaField(name)}, and reports annotations that disagree on it.
     *
     * @param owner the record or class that declares or inherits the field
     */
    static String of(ReadContext context, VariableElement field, TypeElement owner) {
        members(field, owner)
                .flatMap(member -> JsonAnnotations.find(member, "JsonProperty").stream())
                .forEach(mirror -> mirror.getElementValues().values().forEach(context::noteUnresolved));
        List<String> annotated = annotated(field, owner);
        if (annotated.size() > 1) {
            context.report(
                    SourceAnchor.at(field),
                    TypeProblem.BY_NAME_CONFLICT,
                    field.getSimpleName(),
                    annotated.get(0),
                    annotated.get(1));
        }
        if (!annotated.isEmpty()) {
            return TypeNames.fieldName(AsciiNames.of(annotated.get(0)).replaceAll("[^A-Za-z0-9]", "_"));
        }
        String name = field.getSimpleName().toString();
        boolean isBoolean =
                TypeName.get(field.asType()).withoutAnnotations().box().equals(TypeName.BOOLEAN.box());
        return TypeNames.fieldName(isBoolean && name.matches("is\\p{Lu}.*") ? name.substring("is".length()) : name);
    }

    /** Returns the names that {@code @JsonProperty} gives a field. */
    static List<String> annotated(VariableElement field, TypeElement owner) {
        return members(field, owner)
                .flatMap(member -> JsonAnnotations.value(member, "JsonProperty").stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the field, its accessors, and the parameters of constructors and creators that have its name. */
    static Stream<Element> members(VariableElement field, TypeElement owner) {
        Stream<VariableElement> parameters = ClassHierarchy.creators(owner).stream()
                .<VariableElement>flatMap(constructor -> constructor.getParameters().stream())
                .filter(parameter -> parameter.getSimpleName().contentEquals(field.getSimpleName()));
        Stream<ExecutableElement> accessors = ClassHierarchy.withSupertypes(owner)
                .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream())
                .filter(method -> isAccessor(method, field, owner));
        return Stream.concat(Stream.of(field), Stream.concat(parameters, accessors));
    }

    private static boolean isAccessor(ExecutableElement method, VariableElement field, TypeElement owner) {
        // If both `active` and `isActive` exist, an accessor belongs to the shorter name.
        return accesses(method, field)
                && ElementFilter.fieldsIn(owner.getEnclosedElements()).stream()
                        .noneMatch(other -> other.getSimpleName().length()
                                        < field.getSimpleName().length()
                                && accesses(method, other));
    }

    private static boolean accesses(ExecutableElement method, VariableElement field) {
        String name = method.getSimpleName().toString();
        return switch (method.getParameters().size()) {
            case 0 -> BeanNames.getters(field).contains(name);
            case 1 -> BeanNames.setters(field).contains(name);
            default -> false;
        };
    }
}
