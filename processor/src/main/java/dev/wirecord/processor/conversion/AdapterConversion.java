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
 * @param declaresExceptions whether one of the two methods has a {@code throws} clause
 */
public record AdapterConversion(
        ClassName owner,
        TypeName javaType,
        List<ClassName> javaClasses,
        TypeName adapted,
        boolean declaresExceptions,
        Conversion inner)
        implements UserConversion {

    @Override
    public CodeBlock unwrap(CodeBlock value, CodeScope scope) {
        return CodeBlock.of(
                "$N($L)",
                scope.method(owner.simpleName() + "ToWire", adapted, javaType, call("toWire", adapted)),
                value);
    }

    @Override
    public CodeBlock wrap(CodeBlock value, CodeScope scope) {
        return CodeBlock.of(
                "$N($L)",
                scope.method(owner.simpleName() + "FromWire", javaType, adapted, call("fromWire", javaType)),
                value);
    }

    @Override
    public List<ClassName> userClasses() {
        return Stream.concat(javaClasses.stream(), UserConversion.super.userClasses().stream())
                .toList();
    }

    private CodeBlock call(String method, TypeName returns) {
        CodeBlock call = CodeBlock.builder()
                .addStatement("return $L", nonNull(CodeBlock.of("$T.$N(value)", owner, method), returns, method))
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
