package dev.wirecord.processor.declaration;

import dev.wirecord.processor.diagnostic.ClassProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.model.Cast;
import dev.wirecord.processor.model.Cast.Operand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Types;

/**
 * Finds the casts that make Java resolve each use of a class to the member that {@link ClassAccessReader} has chosen.
 * Generated code has a variable of the class and arguments of the fields' types, which is enough for most members. They
 * get no cast, because a cast changes the codec's fingerprint.
 */
final class CastReader {

    private final ReadContext context;
    private final Types types;
    private final ClassMembers members;
    private final ClassHierarchy hierarchy;
    private final List<Cast> casts = new ArrayList<>();

    CastReader(ReadContext context, ClassMembers members) {
        this.context = context;
        this.types = context.types();
        this.members = members;
        this.hierarchy = members.hierarchy();
    }

    /** Returns the casts, in an order that does not depend on that of the declarations. */
    List<Cast> casts() {
        return casts.stream()
                .sorted(Comparator.comparing(Cast::field).thenComparing(Cast::operand))
                .toList();
    }

    /** Adds the cast for reading a field through a member, which is its getter or the field itself. */
    void addRead(VariableElement field, Element member) {
        addInstance(field, Operand.READ_INSTANCE, member);
    }

    /** Adds the casts for setting a field through a member, which is its setter or the field itself. */
    void addWrite(VariableElement field, Element member) {
        addInstance(field, Operand.WRITTEN_INSTANCE, member);
        if (member instanceof ExecutableElement setter) {
            addArguments(
                    setter, List.of(field), List.of(members.parameterType(setter, field)), Operand.SETTER_ARGUMENT);
        }
    }

    /** Adds the casts for calling a constructor or factory method with the values of these fields. */
    void addCreator(ExecutableElement creator, List<VariableElement> fields) {
        addArguments(creator, fields, parameterTypes(creator), Operand.CREATOR_ARGUMENT);
    }

    /** Returns whether generated code has a way to name a field or method of the class. */
    boolean canReach(Element member) {
        return distanceToHeir(member) == 0 || accessibleHeir(member).isPresent();
    }

    /** Casts the instance to a superclass if the class does not inherit the member. */
    private void addInstance(VariableElement field, Operand operand, Element member) {
        int distance = distanceToHeir(member);
        if (distance > 0) {
            accessibleHeir(member)
                    .ifPresentOrElse(
                            type -> add(field, operand, type),
                            () -> hidingField(hierarchy.classes().get(distance - 1), member)
                                    .ifPresent(hiding -> reportHidden(field, hiding)));
        }
    }

    /** Returns how many steps above the class the nearest one is that declares or inherits a member. */
    private int distanceToHeir(Element member) {
        int distance = distanceToOwner(member);
        while (distance > 0 && inherits(hierarchy.classes().get(distance - 1), member)) {
            distance--;
        }
        return distance;
    }

    private int distanceToOwner(Element member) {
        return hierarchy.classes().indexOf(member.getEnclosingElement());
    }

    /** Returns the nearest class that has a member and that generated code can name, with its type arguments. */
    private Optional<TypeMirror> accessibleHeir(Element member) {
        return Stream.iterate(hierarchy.type().asType(), this::superclassOf)
                .limit(distanceToOwner(member) + 1L)
                .skip(distanceToHeir(member))
                .filter(members::canName)
                .findFirst();
    }

    private TypeMirror superclassOf(TypeMirror type) {
        return types.directSupertypes(type).get(0);
    }

    /** Returns whether the name of a member of its superclass has the same meaning in a class. */
    private boolean inherits(TypeElement type, Element member) {
        boolean isInheritable = member.getModifiers().contains(Modifier.PUBLIC)
                || member.getModifiers().contains(Modifier.PROTECTED)
                || context.elements()
                        .getPackageOf(type)
                        .equals(context.elements().getPackageOf(member));
        return isInheritable && hidingField(type, member).isEmpty();
    }

    /** Returns the field of a class that hides an inherited one, or the constant of an interface that makes it ambiguous. */
    private static Optional<VariableElement> hidingField(TypeElement type, Element member) {
        if (member.getKind() != ElementKind.FIELD) {
            return Optional.empty();
        }
        Stream<TypeElement> interfaces = type.getInterfaces().stream()
                .filter(DeclaredType.class::isInstance)
                .flatMap(each -> ClassHierarchy.withSupertypes((TypeElement) ((DeclaredType) each).asElement()));
        return Stream.concat(Stream.of(type), interfaces)
                .flatMap(each -> ElementFilter.fieldsIn(each.getEnclosedElements()).stream())
                .filter(field -> field.getSimpleName().contentEquals(member.getSimpleName()))
                .findFirst();
    }

    private void reportHidden(VariableElement field, VariableElement hiding) {
        context.report(
                SourceAnchor.at(hiding),
                ClassProblem.CLASS_FIELD_HIDDEN,
                field.getSimpleName(),
                Objects.requireNonNull(hiding.getEnclosingElement()).getSimpleName(),
                Objects.requireNonNull(field.getEnclosingElement()).getSimpleName());
    }

    /** Casts the arguments to the parameters' types, if those differ and an overload could get the call. */
    private void addArguments(
            ExecutableElement method, List<VariableElement> fields, List<TypeMirror> parameters, Operand operand) {
        List<Integer> inexact = IntStream.range(0, fields.size())
                .filter(i -> !members.hasType(fields.get(i), parameters.get(i)))
                .boxed()
                .toList();
        if (inexact.isEmpty()) {
            return;
        }
        List<TypeMirror> arguments = fields.stream().map(members::typeOf).toList();
        // Java prefers the chosen method to one that is less specific in every parameter.
        boolean hasCompetitor = overloads(method)
                .map(CastReader::parameterTypes)
                .filter(other -> allMatch(arguments, other, (from, to) -> types.isAssignable(from, types.erasure(to))))
                .anyMatch(other -> !allMatch(parameters, other, types::isSubtype));
        if (hasCompetitor) {
            inexact.stream()
                    .filter(i -> members.canName(parameters.get(i)))
                    .forEach(i -> add(fields.get(i), operand, parameters.get(i)));
        }
    }

    private Stream<ExecutableElement> overloads(ExecutableElement method) {
        Stream<ExecutableElement> all = method.getKind() == ElementKind.CONSTRUCTOR
                ? ElementFilter.constructorsIn(hierarchy.type().getEnclosedElements()).stream()
                : ClassHierarchy.withSupertypes(hierarchy.type())
                        .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream());
        return all.filter(other -> !other.equals(method)
                && other.getSimpleName().contentEquals(method.getSimpleName())
                && !other.getModifiers().contains(Modifier.PRIVATE));
    }

    private static boolean allMatch(
            List<TypeMirror> first, List<TypeMirror> second, BiPredicate<TypeMirror, TypeMirror> test) {
        return first.size() == second.size()
                && IntStream.range(0, first.size()).allMatch(i -> test.test(first.get(i), second.get(i)));
    }

    private static List<TypeMirror> parameterTypes(ExecutableElement method) {
        return method.getParameters().stream().map(Element::asType).toList();
    }

    private void add(VariableElement field, Operand operand, TypeMirror type) {
        casts.add(new Cast(field.getSimpleName().toString(), operand, TypeNames.of(type)));
    }
}
