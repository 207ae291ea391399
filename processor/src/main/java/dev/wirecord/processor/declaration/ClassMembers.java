package dev.wirecord.processor.declaration;

import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.Types;

/** The types and accessors of a class's fields, as a codec sees them. Of the accessors that match by name, it uses those of the right type. */
final class ClassMembers {

    private final ReadContext context;
    private final Types types;
    private final ClassHierarchy hierarchy;
    private final SourceAnchor use;

    ClassMembers(ReadContext context, ClassHierarchy hierarchy, SourceAnchor use) {
        this.context = context;
        this.types = context.types();
        this.hierarchy = hierarchy;
        this.use = use;
    }

    ClassHierarchy hierarchy() {
        return hierarchy;
    }

    Property property(VariableElement field) {
        return context.property(hierarchy.type(), field);
    }

    /** Returns the type of a field's values, with the type arguments that the class gives its superclasses. */
    TypeMirror typeOf(VariableElement field) {
        TypeMirror type = isGeneric(field) ? asMember(field) : field.asType();
        if (isAccessible(field) || !contains(type, TypeKind.WILDCARD)) {
            return type;
        }
        // Kotlin gives the field of a `var` a wildcard that its getter lacks.
        return namedGetters(field)
                .map(getter -> returnType(getter, field))
                .filter(returned -> isVariant(returned, type))
                .findFirst()
                .orElse(type);
    }

    private static boolean isGeneric(VariableElement field) {
        return contains(field.asType(), TypeKind.TYPEVAR);
    }

    private static boolean contains(TypeMirror type, TypeKind kind) {
        Stream<? extends TypeMirror> parts = switch (type.getKind()) {
            case ARRAY -> Stream.of(((ArrayType) type).getComponentType());
            case DECLARED -> ((DeclaredType) type).getTypeArguments().stream();
            case WILDCARD -> Stream.ofNullable(((WildcardType) type).getExtendsBound());
            default -> Stream.empty();
        };
        return type.getKind() == kind || parts.anyMatch(part -> contains(part, kind));
    }

    private TypeMirror asMember(Element member) {
        return types.asMemberOf((DeclaredType) hierarchy.type().asType(), member);
    }

    TypeMirror returnType(ExecutableElement getter, VariableElement field) {
        return isGeneric(field) ? ((ExecutableType) asMember(getter)).getReturnType() : getter.getReturnType();
    }

    TypeMirror parameterType(ExecutableElement setter, VariableElement field) {
        return isGeneric(field)
                ? ((ExecutableType) asMember(setter)).getParameterTypes().get(0)
                : setter.getParameters().get(0).asType();
    }

    boolean hasType(VariableElement field, TypeMirror type) {
        return TypeNames.of(typeOf(field)).equals(TypeNames.of(type));
    }

    /** Returns whether a parameter has the field's type, its box, or that type with wildcards. */
    boolean fits(VariableElement field, TypeMirror parameter) {
        boolean isBox = field.asType().getKind().isPrimitive()
                && TypeNames.of(field.asType()).box().toString().equals(TypeNames.qualified(parameter));
        return hasType(field, parameter) || isBox || isVariant(typeOf(field), parameter);
    }

    private boolean isVariant(TypeMirror type, TypeMirror withWildcards) {
        return contains(withWildcards, TypeKind.WILDCARD)
                && TypeNames.qualified(type).equals(TypeNames.qualified(withWildcards))
                && types.isSubtype(type, withWildcards);
    }

    Optional<ExecutableElement> getter(VariableElement field) {
        return namedGetters(field)
                .filter(method -> hasType(field, returnType(method, field)) && isCallable(method))
                .findFirst();
    }

    /** Returns the methods that have the name of a field's getter, whatever their types and modifiers are. */
    Stream<ExecutableElement> namedGetters(VariableElement field) {
        return own(field, property(field).getters(), BeanNames::getters);
    }

    /** Returns the setter whose parameter has an accepted type. */
    Optional<ExecutableElement> setter(VariableElement field, Predicate<TypeMirror> accepts) {
        // Only the first method of a name counts, because it overrides the others.
        Set<String> seen = new HashSet<>();
        return namedSetters(field)
                .filter(method -> accepts.test(parameterType(method, field))
                        && seen.add(method.getSimpleName().toString()))
                .filter(this::isCallable)
                .findFirst();
    }

    /** Returns the methods that have the name of a field's setter, whatever their types and modifiers are. */
    Stream<ExecutableElement> namedSetters(VariableElement field) {
        return own(field, property(field).setters(), BeanNames::setters);
    }

    /** Returns the accessors that do not belong to a rival of the field. */
    private Stream<ExecutableElement> own(
            VariableElement field, List<ExecutableElement> accessors, Function<VariableElement, List<String>> names) {
        return accessors.stream()
                .filter(method -> property(field).rivals().stream()
                        .filter(rival -> hasPriority(rival, field))
                        .noneMatch(rival -> names.apply(rival)
                                .contains(method.getSimpleName().toString())));
    }

    /** Returns whether the first of two rivals gets their accessor. A field that is accessible without it yields. */
    private boolean hasPriority(VariableElement first, VariableElement second) {
        return isAccessible(first) == isAccessible(second)
                ? first.getSimpleName()
                                .toString()
                                .compareTo(second.getSimpleName().toString())
                        > 0
                : isAccessible(second);
    }

    boolean isReadable(VariableElement field) {
        return isAccessible(field) || getter(field).isPresent();
    }

    boolean isCallable(ExecutableElement method) {
        return isAccessible(method) && !ClassHierarchy.throwsChecked(method);
    }

    /** Returns whether the codec can use a member through the class, and so can the builder of a record with the class. */
    boolean isAccessible(Element member) {
        return context.isAccessible(member, use) && (member.getModifiers().contains(Modifier.PUBLIC) || isLocal());
    }

    /** Returns whether the codec and that builder can name a type. */
    boolean canName(TypeMirror type) {
        return TypeNames.classes(type)
                .flatMap(each ->
                        Stream.<Element>iterate(each, TypeElement.class::isInstance, Element::getEnclosingElement))
                .allMatch(each -> context.isAccessible(each, use));
    }

    /** Returns whether the class is in the package of the codec and of that builder. */
    boolean isLocal() {
        return context.isLocal(hierarchy.type(), use);
    }
}
