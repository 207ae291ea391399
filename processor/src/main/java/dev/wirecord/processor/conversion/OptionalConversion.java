package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Optional;

/**
 * {@code Optional}, {@code OptionalInt}, {@code OptionalLong} or {@code OptionalDouble}, or a {@code nullable} component
 * that has the bytes of its optional. The default is always empty.
 */
public sealed interface OptionalConversion extends Conversion
        permits NullableOptional, StructOptional, SentinelOptional {

    /** Returns the conversion of a present value. */
    Conversion inner();

    @Override
    default boolean isNullWhenEmpty() {
        // By name, because a new ClassName for each comparison slows down the compilation.
        return switch (rawType().toString()) {
            case "java.util.Optional", "java.util.OptionalInt", "java.util.OptionalLong", "java.util.OptionalDouble" ->
                false;
            default -> true;
        };
    }

    /** Emits the condition that a value is empty. */
    default CodeBlock isEmpty(CodeBlock value) {
        return CodeBlock.of(isNullWhenEmpty() ? "$L == null" : "$L.isEmpty()", value);
    }

    /** Emits the wire value of an optional that is present. */
    default CodeBlock presentToWire(CodeBlock value, CodeScope scope) {
        return inner().toWire(isNullWhenEmpty() ? value : CodeBlock.of("$L.orElseThrow()", value), scope);
    }

    /** Emits an optional that is empty if the condition holds, and otherwise has the converted wire value. */
    default CodeBlock emptyOr(CodeBlock isEmpty, CodeBlock wire, CodeScope scope) {
        CodeBlock present = inner().fromWire(wire, scope);
        return isNullWhenEmpty()
                ? CodeBlock.of("$L ? null$W: $L", isEmpty, present)
                : CodeBlock.of("$1L ? $2T.empty()$W: $2T.of($3L)", isEmpty, rawType(), present);
    }

    @Override
    default boolean acceptsAllValues() {
        return inner().acceptsAllValues();
    }

    @Override
    default boolean acceptsAllWireValues() {
        return inner().acceptsAllWireValues();
    }

    @Override
    default CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return isNullWhenEmpty() ? CodeBlock.of("null") : CodeBlock.of("$T.empty()", rawType());
    }

    private TypeName rawType() {
        return javaType() instanceof ParameterizedTypeName generic ? generic.rawType() : javaType();
    }

    @Override
    default Optional<String> emptyText() {
        return Optional.of("null");
    }

    @Override
    default List<ClassName> userClasses() {
        return inner().userClasses();
    }
}
