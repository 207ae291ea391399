package dev.wirecord.processor.declaration;

import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.AdapterConversion;
import dev.wirecord.processor.diagnostic.ClassProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

/** Reports a class whose fields are not its state, so that encoding them would lose a value or store a secret. */
final class ClassChecks {

    private final ReadContext context;
    private final ClassHierarchy hierarchy;
    private final TypeElement type;

    ClassChecks(ReadContext context, ClassHierarchy hierarchy) {
        this.context = context;
        this.hierarchy = hierarchy;
        this.type = hierarchy.type();
    }

    /** Reports a class that cannot be a struct at all, and returns whether it can. */
    boolean checkShape(SourceAnchor use) {
        String adapter = type.equals(context.root()) ? "" : ", or use " + TypeHints.forType(type.asType());
        Optional<TypeElement> jdk = hierarchy.superclasses().stream()
                .filter(ClassHierarchy::isInJdk)
                .findFirst();
        if (jdk.isPresent()) {
            return reject(
                    use,
                    "extends " + jdk.orElseThrow() + ", whose state would be lost",
                    "Hold that state in a field instead" + adapter);
        }
        if (ClassHierarchy.isInner(type)) {
            return reject(use, "is an inner class", "Declare it `static`");
        }
        boolean hasTransientState =
                hierarchy.storedFields().size() < hierarchy.fields().size()
                        && (hierarchy.storedFields().isEmpty()
                                || hierarchy.methods().stream()
                                        .anyMatch(method -> name(method).matches("write(Object|Replace|External)")));
        if (hasTransientState) {
            return reject(
                    use, "keeps its state in transient fields, which would be lost", "Remove `transient`" + adapter);
        }
        Optional<String> obscured = ElementFilter.typesIn(type.getEnclosedElements()).stream()
                .map(ClassChecks::name)
                .filter(nested -> hierarchy.fields().stream()
                        .anyMatch(field -> name(field).equals(nested)
                                && !field.getModifiers().contains(Modifier.PRIVATE)))
                .findFirst();
        if (obscured.isPresent()) {
            return reject(
                    use,
                    "has a field that obscures its nested type " + obscured.orElseThrow(),
                    "Rename one of the two, or make the field private");
        }
        return checkHiddenFields();
    }

    private boolean reject(SourceAnchor use, String reason, String advice) {
        context.report(use, ClassProblem.CLASS_SHAPE, name(type), reason, advice);
        return false;
    }

    /** A transient field counts too: its accessors, or its name, would stand for the other field. */
    private boolean checkHiddenFields() {
        Map<String, VariableElement> byName = new HashMap<>();
        boolean isValid = true;
        for (VariableElement field : hierarchy.storedFields()) {
            byName.putIfAbsent(name(field), field);
        }
        for (VariableElement field : hierarchy.fields()) {
            VariableElement stored = byName.get(name(field));
            if (stored != null && !stored.equals(field)) {
                context.report(
                        SourceAnchor.at(stored),
                        ClassProblem.CLASS_FIELD_HIDDEN,
                        name(field),
                        owner(stored),
                        owner(field));
                isValid = false;
            }
        }
        return isValid;
    }

    /** Reports the values that JSON would have and the fields lack. */
    void checkLostProperties() {
        Set<String> known = new HashSet<>();
        context.properties(type).values().forEach(each -> each.getters().forEach(getter -> known.add(name(getter))));
        hierarchy.methods().stream()
                .filter(method ->
                        method.getParameters().isEmpty() && name(method).matches("(get|is)\\P{Ll}.*"))
                // Adding skips a method that is overridden.
                .filter(method -> known.add(name(method)))
                .sorted(Comparator.comparing(ClassChecks::name))
                .forEach(this::checkLostProperty);
    }

    private void checkLostProperty(ExecutableElement getter) {
        String property = name(getter).replaceFirst("get|is", "");
        String field = Character.toLowerCase(property.charAt(0)) + property.substring(1);
        hierarchy
                .method("set" + property, TypeNames.of(getter.getReturnType()))
                .filter(setter -> !setter.getModifiers().contains(Modifier.PRIVATE)
                        && !getter.getModifiers().contains(Modifier.PRIVATE))
                .filter(setter -> JsonOmission.of(
                                context.bundles(), hierarchy, List.of(getter, setter), field, List.of(field))
                        .filter(JsonOmission::isDirect)
                        .isEmpty())
                .ifPresent(setter -> context.report(
                        SourceAnchor.at(getter),
                        ClassProblem.CLASS_PROPERTY_LOST,
                        name(getter),
                        name(setter),
                        name(type),
                        BeanNames.adviseField(field)));
    }

    /** Reports the classes without {@code equals} on which the equality of a set's elements depends. */
    static void checkSetElement(ReadContext context, JavaType element, TypeUse use) {
        StructDeclaration struct = element.struct();
        // An adapted type has its own equality, whatever it is converted to.
        if (struct == null || element.conversion() instanceof AdapterConversion) {
            return;
        }
        TypeElement type = struct.element();
        if (type == null || !ClassHierarchy.isConcrete(type)) {
            struct.components().forEach(field -> checkSetElement(context, field.type(), use));
        } else if (ClassHierarchy.of(type)
                .method("equals", TypeName.get(Object.class))
                .isEmpty()) {
            context.report(use.anchor(), ClassProblem.CLASS_WITHOUT_EQUALS, name(type), use.component());
        }
    }

    private static String owner(Element member) {
        return String.valueOf(member.getEnclosingElement()).replaceFirst(".*\\.", "");
    }

    private static String name(Element element) {
        return element.getSimpleName().toString();
    }
}
