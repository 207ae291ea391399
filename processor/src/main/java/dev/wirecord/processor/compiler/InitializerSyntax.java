package dev.wirecord.processor.compiler;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;

/**
 * The expression that a field's declaration assigns to it. Each compiler's tree is translated to this type, so that all
 * compilers evaluate the same expressions, and accept the wire lock that another one wrote.
 */
sealed interface InitializerSyntax {

    /** The literal of a number, a boolean or a string. */
    record Literal(String text) implements InitializerSyntax {}

    /** A unary minus. */
    record Negation(InitializerSyntax operand) implements InitializerSyntax {}

    /** A name, whose qualifier is empty if it is a simple name. */
    record Name(String qualifier, String identifier) implements InitializerSyntax {}

    /** Any other expression, whose value is unknown. */
    record Other() implements InitializerSyntax {}

    /** Evaluates this expression as the initializer of a field. */
    default Initializer evaluate(Element field) {
        // As a defaultValue, "null" is not a string.
        Optional<String> constant = constant(field).filter(text -> !text.equals("null"));
        boolean isZero = field.asType().getKind().isPrimitive()
                && constant.filter(Set.of("false", "0", "0.0")::contains).isPresent();
        return isZero ? Initializer.NONE : new Initializer(false, true, constant);
    }

    /** Evaluates a literal, a constant of the same class, or a constant of the field's own enum or of Boolean. */
    private Optional<String> constant(Element field) {
        return switch (this) {
            case Literal(String text) -> Optional.of(text);
            case Negation(InitializerSyntax operand) ->
                operand.constant(field).filter(text -> text.matches("[0-9].*")).map("-"::concat);
            case Name name
            when name.qualifier().isEmpty() ->
                staticField(Objects.requireNonNull(field.getEnclosingElement()), name.identifier())
                        .map(VariableElement::getConstantValue)
                        .filter(value -> !(value instanceof Character))
                        .map(Object::toString);
            case Name name -> constantOfOwnType(field, name);
            case Other _ -> Optional.empty();
        };
    }

    private static Optional<String> constantOfOwnType(Element field, Name name) {
        if (!(field.asType() instanceof DeclaredType type)
                || !("." + type.asElement()).endsWith("." + name.qualifier())) {
            return Optional.empty();
        }
        return type.asElement().toString().equals(Boolean.class.getName())
                ? Optional.of(String.valueOf(name.identifier().equals("TRUE")))
                : staticField(type.asElement(), name.identifier())
                        .filter(each -> each.getKind() == ElementKind.ENUM_CONSTANT)
                        .map(each -> name.identifier());
    }

    private static Optional<VariableElement> staticField(Element type, String name) {
        return ElementFilter.fieldsIn(type.getEnclosedElements()).stream()
                .filter(each -> each.getSimpleName().contentEquals(name)
                        && each.getModifiers().contains(Modifier.STATIC))
                .findFirst();
    }
}
