package dev.wirecord.processor.compiler;

import javax.lang.model.element.Element;
import org.jspecify.annotations.Nullable;

/** Reads the initializers of fields by reflection from the trees of Eclipse's compiler. */
final class EclipseInitializers {

    private EclipseInitializers() {}

    static Initializer of(Element field) {
        try {
            Object source = call(read(field, "_binding"), "sourceField");
            if (source == null) {
                return Initializer.UNKNOWN;
            }
            Object value = source.getClass().getField("initialization").get(source);
            return value == null || value.toString().equals("null")
                    ? Initializer.NONE
                    : syntax(value).evaluate(field);
        } catch (ReflectiveOperationException notEclipse) {
            return Initializer.UNKNOWN;
        }
    }

    private static InitializerSyntax syntax(Object node) throws ReflectiveOperationException {
        return switch (node.getClass().getSimpleName()) {
            case "TrueLiteral",
                    "FalseLiteral",
                    "IntLiteral",
                    "IntLiteralMinValue",
                    "LongLiteral",
                    "LongLiteralMinValue",
                    "FloatLiteral",
                    "DoubleLiteral",
                    "StringLiteral",
                    "ExtendedStringLiteral",
                    "TextBlock" -> literal(node);
            case "UnaryExpression" ->
                "-".equals(call(node, "operatorToString"))
                        ? new InitializerSyntax.Negation(syntax(read(node, "expression")))
                        : new InitializerSyntax.Other();
            case "SingleNameReference", "QualifiedNameReference" -> {
                String name = node.toString().replaceAll("[()]", "");
                int dot = name.lastIndexOf('.');
                yield new InitializerSyntax.Name(name.substring(0, Math.max(dot, 0)), name.substring(dot + 1));
            }
            default -> new InitializerSyntax.Other();
        };
    }

    private static InitializerSyntax literal(Object node) throws ReflectiveOperationException {
        // Processors run before the compiler evaluates literals. One that is out of range gets no value.
        call(node, "computeConstant");
        Object constant = node.getClass().getField("constant").get(node);
        return constant == null
                ? new InitializerSyntax.Other()
                : new InitializerSyntax.Literal(String.valueOf(call(constant, "stringValue")));
    }

    private static Object read(Object owner, String field) throws ReflectiveOperationException {
        return owner.getClass().getField(field).get(owner);
    }

    private static @Nullable Object call(Object owner, String method) throws ReflectiveOperationException {
        return owner.getClass().getMethod(method).invoke(owner);
    }
}
