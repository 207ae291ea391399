package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;

/** An optional of a type that Kafka has no null for, as the nullable synthetic struct {@code {Value}}. */
public record StructOptional(TypeName javaType, ClassName wireType, Conversion inner) implements OptionalConversion {

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        return CodeBlock.of("$L ? null$W: new $T($L)", isEmpty(value), wireType, presentToWire(value, scope));
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return emptyOr(CodeBlock.of("$L == null", wire), CodeBlock.of("$L.value()", wire), scope);
    }

    @Override
    public LogicalType logicalType() {
        return LogicalType.of(Kind.OPTIONAL);
    }
}
