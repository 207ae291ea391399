package dev.wirecord.processor.declaration;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.diagnostic.ClassProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.model.ClassAccess;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

/** Finds how generated code reads and sets each field of a class. It matches by name and type, never by position. */
final class ClassAccessReader {

    private final ReadContext context;
    private final ClassHierarchy hierarchy;
    private final List<VariableElement> fields;
    private final SourceAnchor use;
    private boolean isValid = true;

    ClassAccessReader(ReadContext context, ClassHierarchy hierarchy, SourceAnchor use) {
        this.context = context;
        this.hierarchy = hierarchy;
        this.fields = hierarchy.storedFields();
        this.use = use;
    }

    /** Returns the access; empty after reporting each field that has none. */
    Optional<ClassAccess> read() {
        SortedMap<String, String> getters = new TreeMap<>();
        for (VariableElement field : fields) {
            getter(field).ifPresent(getter -> getters.put(name(field), name(getter)));
            if (!getters.containsKey(name(field)) && !isAccessible(field)) {
                report(
                        field,
                        ClassProblem.CLASS_FIELD_UNREADABLE,
                        name(field),
                        name(hierarchy.type()),
                        TypeNames.simple(field.asType()),
                        BeanNames.getters(field).get(0),
                        alternative());
            }
        }
        List<String> parameters = constructor();
        SortedMap<String, String> setters = new TreeMap<>();
        fields.stream()
                .filter(field -> !parameters.contains(name(field)))
                .forEach(field -> setter(field).ifPresent(setter -> setters.put(name(field), name(setter))));
        return Optional.of(new ClassAccess(
                        getters,
                        parameters,
                        setters,
                        hierarchy.superclasses().stream().map(ClassName::get).toList(),
                        hierarchy.type().getModifiers().contains(Modifier.FINAL)))
                .filter(access -> isValid);
    }

    private void report(Element element, ClassProblem problem, Object... facts) {
        isValid = false;
        context.report(SourceAnchor.at(element), problem, facts);
    }

    private Optional<ExecutableElement> getter(VariableElement field) {
        return accessor(field, BeanNames::getters).stream()
                .map(name -> hierarchy.method(name))
                .flatMap(Optional::stream)
                .filter(method ->
                        TypeName.get(method.getReturnType()).equals(ClassHierarchy.typeOf(field)) && isCallable(method))
                .findFirst();
    }

    private Optional<ExecutableElement> setter(VariableElement field) {
        return accessor(field, BeanNames::setters).stream()
                .map(name -> hierarchy.method(name, ClassHierarchy.typeOf(field)))
                .flatMap(Optional::stream)
                // For a final field, such a method can only return a changed copy.
                .filter(method -> isCallable(method) && !field.getModifiers().contains(Modifier.FINAL))
                .findFirst();
    }

    /** Returns the possible names of an accessor. If {@code active} and {@code isActive} both exist, neither gets the other's. */
    private List<String> accessor(VariableElement field, Function<VariableElement, List<String>> names) {
        return names.apply(field).stream()
                .filter(name -> hierarchy.fields().stream()
                        .filter(other -> name(other).length() < name(field).length())
                        .noneMatch(other -> names.apply(other).contains(name)))
                .toList();
    }

    private boolean isSettable(VariableElement field) {
        return setter(field).isPresent()
                || (isAccessible(field) && !field.getModifiers().contains(Modifier.FINAL));
    }

    /** Returns the parameters of the constructor that leaves no field unset: the one without any, or else the longest. */
    private List<String> constructor() {
        List<VariableElement> unsettable =
                fields.stream().filter(field -> !isSettable(field)).toList();
        Function<List<String>, List<VariableElement>> missing = parameters -> unsettable.stream()
                .filter(field -> !parameters.contains(name(field)))
                .toList();
        Optional<List<String>> best = ElementFilter.constructorsIn(
                        hierarchy.type().getEnclosedElements())
                .stream()
                .filter(this::isCallable)
                .map(this::fieldsOf)
                .flatMap(Optional::stream)
                .min(Comparator.<List<String>>comparingInt(
                                parameters -> missing.apply(parameters).size())
                        .thenComparing(parameters -> !parameters.isEmpty())
                        .thenComparing(parameters -> -parameters.size())
                        .thenComparing(Object::toString));
        if (best.isEmpty()) {
            report(
                    hierarchy.type(),
                    ClassProblem.CLASS_CONSTRUCTOR,
                    name(hierarchy.type()),
                    unnamedParameters() + alternative());
            return List.of();
        }
        missing.apply(best.orElseThrow()).forEach(this::reportUnsettable);
        return best.orElseThrow();
    }

    private void reportUnsettable(VariableElement field) {
        String setter = "the setter `public void " + BeanNames.setters(field).get(0) + "("
                + TypeNames.simple(field.asType()) + ")`";
        report(
                field,
                ClassProblem.CLASS_FIELD_UNSETTABLE,
                name(field),
                name(hierarchy.type()),
                (field.getModifiers().contains(Modifier.FINAL) ? "Remove `final` and add " : "Add ") + setter,
                unnamedParameters() + alternative());
    }

    /** Returns the field of each parameter, or empty unless each has one of its name and type. */
    private Optional<List<String>> fieldsOf(ExecutableElement constructor) {
        List<? extends VariableElement> parameters = constructor.getParameters();
        boolean matches = parameters.stream()
                .allMatch(parameter -> fields.stream()
                        .anyMatch(field -> name(field).equals(name(parameter))
                                && ClassHierarchy.typeOf(field).equals(ClassHierarchy.typeOf(parameter))));
        return matches
                ? Optional.of(parameters.stream().map(ClassAccessReader::name).toList())
                : Optional.empty();
    }

    private String unnamedParameters() {
        boolean lacksNames = ElementFilter.constructorsIn(hierarchy.type().getEnclosedElements()).stream()
                .anyMatch(each -> !each.getParameters().isEmpty()
                        && name(each.getParameters().get(0)).equals("arg0"));
        return lacksNames ? ". Its class file has no parameter names, so compile it with `-parameters`" : "";
    }

    private String alternative() {
        if (hierarchy.usesLombok()) {
            return ". If Lombok should generate it, list Lombok with the annotation processors of the build";
        }
        return hierarchy.type().equals(context.root())
                ? ""
                : ". If you cannot edit the class, use "
                        + TypeHints.forType(hierarchy.type().asType());
    }

    private boolean isCallable(ExecutableElement method) {
        return isAccessible(method) && !ClassHierarchy.throwsChecked(method);
    }

    /** Returns whether the codec can use a member through the class, and so can the builder of a record with the class. */
    private boolean isAccessible(Element member) {
        Set<Modifier> modifiers = member.getModifiers();
        return modifiers.contains(Modifier.PUBLIC)
                || (!modifiers.contains(Modifier.PRIVATE)
                        && context.isLocal(member, use)
                        && context.isLocal(hierarchy.type(), use));
    }

    private static String name(Element element) {
        return element.getSimpleName().toString();
    }
}
