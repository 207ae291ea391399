package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Emits the loops that convert the elements of lists, sets and maps. Each codec has its own, so that the JIT can inline them. */
final class ElementLoops {

    private ElementLoops() {}

    static TypeName listOf(TypeName element) {
        return ParameterizedTypeName.get(ClassName.get(List.class), element.box());
    }

    /** Emits the declaration of an empty list with room for {@code size} elements. */
    static CodeBlock newList(TypeName element, String name, String size) {
        return CodeBlock.of("$T $N = new $T<>($L);\n", listOf(element), name, ArrayList.class, size);
    }

    static CodeBlock nonNull(String value, String what) {
        return CodeBlock.of("$T.requireNonNull($L,$W$S)", Objects.class, value, nullMessage(what));
    }

    /** Returns the error for a null {@code element}, {@code key} or {@code value}. */
    static String nullMessage(String what) {
        return what + " must not be null; remove or replace it";
    }

    /** Emits a loop over {@code i} that adds the index, followed by {@code path}, to the path of a rejected value. */
    static CodeBlock indexed(String size, String path, CodeBlock... statements) {
        return loop(size, atIndex("i", path, statements));
    }

    /** Emits a loop over {@code i} whose statement converts a wire element. */
    static CodeBlock fromWire(Conversion element, String size, CodeBlock statement) {
        return element.acceptsAllWireValues()
                ? loop(size, CodeBlock.builder().addStatement(statement).build())
                : indexed(size, "", statement);
    }

    private static CodeBlock loop(String size, CodeBlock body) {
        return CodeBlock.builder()
                .beginControlFlow("for (int i = 0; i < $L; i++)", size)
                .add(body)
                .endControlFlow()
                .build();
    }

    /** Emits statements that add {@code index}, followed by {@code path}, to the path of a rejected value. */
    static CodeBlock atIndex(String index, String path, CodeBlock... statements) {
        CodeBlock.Builder code = CodeBlock.builder().beginControlFlow("try");
        Stream.of(statements).forEach(code::addStatement);
        return code.nextControlFlow("catch ($T e)", RuntimeException.class)
                .addStatement("throw $T.failedAt($S + $L + $S, e)", CodeScope.CONVERSIONS, "[", index, "]" + path)
                .endControlFlow()
                .build();
    }

    /** Emits statements that convert the {@code source} of each index {@code i}, and return the wire array or list. */
    static CodeBlock toWire(Conversion element, String size, CodeBlock source, CodeScope scope) {
        boolean isPrimitive = element.wireType().isPrimitive();
        return CodeBlock.builder()
                .add(
                        isPrimitive
                                ? CodeBlock.of("$1T[] wire = new $1T[$2L];\n", element.wireType(), size)
                                : newList(element.wireType(), "wire", size))
                .add(indexed(
                        size,
                        "",
                        CodeBlock.of("$T element =$W$L", element.javaType(), source),
                        CodeBlock.of(
                                isPrimitive ? "wire[i] = $L" : "wire.add($L)",
                                element.toWire(CodeBlock.of("element"), scope))))
                .addStatement("return wire")
                .build();
    }

    /** Returns a method name such as {@code statusListToWire}. */
    static String methodName(Conversion element, String suffix) {
        return (element.javaType().box() instanceof ClassName name ? name.simpleName() : "") + suffix;
    }
}
