package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import java.util.List;
import java.util.stream.Stream;

/**
 * Any type as the result of an adapter's {@code toWire}.
 *
 * @param javaClasses the classes in {@code javaType}, including its type arguments
 * @param adapted the return type of {@code toWire}
 * @param toWireParameter the parameter type of {@code toWire}: {@code javaType}, or its boxed or unboxed form
 * @param fromWireParameter the same for {@code fromWire} and {@code adapted}
 * @param declaresExceptions whether one of the two methods has a {@code throws} clause
 */
public record AdapterConversion(
        ClassName owner,
        TypeName javaType,
        List<ClassName> javaClasses,
        TypeName adapted,
        TypeName toWireParameter,
        TypeName fromWireParameter,
        boolean declaresExceptions,
        Conversion inner)
        implements UserConversion {

    @Override
    public CodeBlock unwrap(CodeBlock value, CodeScope scope) {
        return CodeBlock.of(
                "$N($L)",
                scope.method(
                        owner.simpleName() + "ToWire",
                        adapted,
                        javaType,
                        call("toWire", argument(javaType, toWireParameter), adapted)),
                value);
    }

    @Override
    public CodeBlock wrap(CodeBlock value, CodeScope scope) {
        return CodeBlock.of(
                "$N($L)",
                scope.method(
                        owner.simpleName() + "FromWire",
                        javaType,
                        adapted,
                        call("fromWire", argument(adapted, fromWireParameter), javaType)),
                value);
    }

    @Override
    public List<ClassName> userClasses() {
        return Stream.concat(javaClasses.stream(), UserConversion.super.userClasses().stream())
                .toList();
    }

    /** Boxes or unboxes the value with a cast, because Java prefers any overload that needs neither. */
    private static CodeBlock argument(TypeName type, TypeName parameter) {
        return type.isPrimitive() == parameter.isPrimitive()
                ? CodeBlock.of("value")
                : CodeBlock.of("($T) value", parameter);
    }

    private CodeBlock call(String method, CodeBlock argument, TypeName returns) {
        CodeBlock call = CodeBlock.builder()
                .addStatement("return $L", nonNull(CodeBlock.of("$T.$N($L)", owner, method, argument), returns, method))
                .build();
        if (!declaresExceptions) {
            return call;
        }
        return CodeBlock.builder()
                .beginControlFlow("try")
                .add(call)
                .nextControlFlow("catch ($T e)", Throwable.class)
                .addStatement("throw $T.failedAt(\"\", e)", CodeScope.CONVERSIONS)
                .endControlFlow()
                .build();
    }
}
