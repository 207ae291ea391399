package dev.wirecord.processor.declaration;

import com.palantir.javapoet.TypeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/**
 * A class with its superclasses, and their instance members.
 *
 * @param classes the class, and then its superclasses below {@code Object}
 */
record ClassHierarchy(List<TypeElement> classes) {

    private static final Set<String> UNCHECKED = Set.of(RuntimeException.class.getName(), Error.class.getName());

    static ClassHierarchy of(TypeElement type) {
        List<TypeElement> classes = new ArrayList<>(List.of(type));
        TypeElement each = type;
        while (each.getSuperclass().getKind() == TypeKind.DECLARED
                && !TypeNames.of(each.getSuperclass()).toString().equals(Object.class.getName())) {
            each = (TypeElement) ((DeclaredType) each.getSuperclass()).asElement();
            classes.add(each);
        }
        return new ClassHierarchy(List.copyOf(classes));
    }

    /** Returns whether a type is a class that can have instances of its own, and does not belong to the JDK. */
    static boolean isConcrete(TypeElement type) {
        return type.getKind() == ElementKind.CLASS
                && !type.getModifiers().contains(Modifier.ABSTRACT)
                && !isInJdk(type);
    }

    static boolean isInner(TypeElement type) {
        return type.getNestingKind() == NestingKind.MEMBER
                && !type.getModifiers().contains(Modifier.STATIC);
    }

    static boolean isInJdk(TypeElement type) {
        return type.getQualifiedName().toString().matches("(java|javax|jdk|sun)\\..*");
    }

    /** Returns a type, and then its superclasses and interfaces. */
    static Stream<TypeElement> withSupertypes(TypeElement type) {
        return Stream.concat(
                Stream.of(type),
                Stream.concat(Stream.of(type.getSuperclass()), type.getInterfaces().stream())
                        .filter(DeclaredType.class::isInstance)
                        .flatMap(each -> withSupertypes((TypeElement) ((DeclaredType) each).asElement())));
    }

    /** Returns the constructors of a class, and its static methods with {@code @JsonCreator}. */
    static List<ExecutableElement> creators(TypeElement type) {
        Stream<ExecutableElement> factories = ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                .filter(method -> method.getModifiers().contains(Modifier.STATIC)
                        && JsonAnnotations.isCreator(method)
                        && TypeNames.of(method.getReturnType()).equals(typeOf(type)));
        return Stream.concat(ElementFilter.constructorsIn(type.getEnclosedElements()).stream(), factories)
                .toList();
    }

    TypeElement type() {
        return classes.get(0);
    }

    List<TypeElement> superclasses() {
        return classes.subList(1, classes.size());
    }

    /** Returns whether an element is an instance member of one of the classes. */
    boolean declares(Element member) {
        return !member.getModifiers().contains(Modifier.STATIC) && classes.contains(member.getEnclosingElement());
    }

    /** Returns the instance fields, including transient ones. */
    List<VariableElement> fields() {
        return members(ElementFilter::fieldsIn).toList();
    }

    /** Returns the fields that are stored. */
    List<VariableElement> storedFields() {
        return fields().stream()
                .filter(field -> !field.getModifiers().contains(Modifier.TRANSIENT))
                .toList();
    }

    /** Returns the instance methods; one that overrides another comes first. */
    List<ExecutableElement> methods() {
        return members(ElementFilter::methodsIn).toList();
    }

    /** Returns the method with a name and these parameter types, as the class inherits it. */
    Optional<ExecutableElement> method(String name, TypeName... parameters) {
        return methods().stream()
                .filter(method -> method.getSimpleName().contentEquals(name)
                        && method.getParameters().stream()
                                .map(ClassHierarchy::typeOf)
                                .toList()
                                .equals(List.of(parameters)))
                .findFirst();
    }

    private <E extends Element> Stream<E> members(Function<List<? extends Element>, List<E>> filter) {
        return classes.stream()
                .flatMap(each -> filter.apply(each.getEnclosedElements()).stream())
                .filter(member -> !member.getModifiers().contains(Modifier.STATIC));
    }

    /** Returns whether the source of the hierarchy has an annotation of Lombok, which may add members or change them. */
    boolean usesLombok() {
        return Stream.concat(classes.stream(), fields().stream())
                .flatMap(element -> element.getAnnotationMirrors().stream())
                .anyMatch(mirror ->
                        TypeNames.qualified(mirror.getAnnotationType()).startsWith("lombok."));
    }

    static boolean throwsChecked(ExecutableElement method) {
        return method.getThrownTypes().stream()
                .anyMatch(thrown -> !(thrown instanceof DeclaredType declared)
                        || of((TypeElement) declared.asElement()).classes.stream()
                                .noneMatch(each -> UNCHECKED.contains(
                                        each.getQualifiedName().toString())));
    }

    static TypeName typeOf(Element variable) {
        return TypeNames.of(variable.asType());
    }
}
