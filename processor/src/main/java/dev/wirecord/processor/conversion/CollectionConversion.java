package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.FieldSchema;
import java.util.ArrayList;
import java.util.List;

/**
 * A {@code Collection} as a list in its iteration order.
 *
 * @param list the conversion of a list of the same elements
 */
public record CollectionConversion(TypeName javaType, Conversion list) implements Conversion {

    @Override
    public TypeName wireType() {
        return list.wireType();
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        CodeBlock body = CodeBlock.builder()
                .addStatement(
                        "return value instanceof $T list ? list : new $T<>(value)", list.javaType(), ArrayList.class)
                .build();
        return list.toWire(
                CodeBlock.of("$N($L)", scope.method("collectionToList", list.javaType(), javaType, body), value),
                scope);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return list.fromWire(wire, scope);
    }

    @Override
    public boolean acceptsAllWireValues() {
        return list.acceptsAllWireValues();
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.of()", List.class);
    }

    @Override
    public LogicalType logicalType() {
        return list.logicalType();
    }

    @Override
    public List<ClassName> userClasses() {
        return list.userClasses();
    }
}
