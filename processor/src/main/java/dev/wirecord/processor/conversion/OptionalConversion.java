package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Optional;

/** {@code Optional}, {@code OptionalInt}, {@code OptionalLong} or {@code OptionalDouble}. The default is always empty. */
public sealed interface OptionalConversion extends Conversion
        permits NullableOptional, StructOptional, SentinelOptional {

    /** Returns the conversion of a present value. */
    Conversion inner();

    /** Emits the wire value of an optional that is present. */
    default CodeBlock presentToWire(CodeBlock value, CodeScope scope) {
        return inner().toWire(CodeBlock.of("$L.orElseThrow()", value), scope);
    }

    /** Emits an optional that is empty if the condition holds, and otherwise has the converted wire value. */
    default CodeBlock emptyOr(CodeBlock isEmpty, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$1L ? $2T.empty()$W: $2T.of($3L)", isEmpty, rawType(), inner().fromWire(wire, scope));
    }

    @Override
    default CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.empty()", rawType());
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
