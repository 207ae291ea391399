package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.FieldSchema;
import java.util.stream.Stream;

/** {@code KafkaError} as int16. An unknown code reads as {@code UNKNOWN_SERVER_ERROR}, as in Kafka's clients. */
public record ErrorConversion() implements CodedConversion {

    @Override
    public TypeName javaType() {
        return ClassName.get(KafkaError.class);
    }

    @Override
    public TypeName wireType() {
        return TypeName.SHORT;
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        return CodeBlock.of("$L.code()", value);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$1T.of($2L).orElse($1T.UNKNOWN_SERVER_ERROR)", KafkaError.class, wire);
    }

    @Override
    public boolean acceptsAllValues() {
        return true;
    }

    @Override
    public boolean acceptsAllWireValues() {
        return true;
    }

    @Override
    public CodeBlock find(CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.of($L).orElse(null)", KafkaError.class, wire);
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of(
                "$T.$N",
                KafkaError.class,
                KafkaError.of((Short) field.scalarDefault()).orElseThrow().name());
    }

    @Override
    public String wireText(String text) {
        return Stream.of(KafkaError.values())
                .filter(error -> error.name().equals(text)
                        || String.valueOf(error.code()).equals(text))
                .map(error -> String.valueOf(error.code()))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("a KafkaError is the name of a constant, such as \"NONE\""));
    }

    @Override
    public LogicalType logicalType() {
        return LogicalType.of(Kind.ERROR_CODE);
    }
}
