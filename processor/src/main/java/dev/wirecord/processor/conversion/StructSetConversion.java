package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Set;

/**
 * A {@code Set} of structs as a list. The order depends on the bytes of the version, so the write method sorts it.
 *
 * @param list the conversion of a list of the same elements
 * @param merges whether elements that decode as equal merge, instead of being rejected
 */
public record StructSetConversion(TypeName javaType, Conversion list, boolean merges) implements Conversion {

    @Override
    public TypeName wireType() {
        return list.wireType();
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        return list.toWire(CodeBlock.of("$T.toList($L)", CodeScope.CONVERSIONS, value), scope);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return CodeBlock.of(
                "$T.$L($L)", CodeScope.CONVERSIONS, merges ? "toMergedSet" : "toSet", list.fromWire(wire, scope));
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.of()", Set.class);
    }

    @Override
    public LogicalType logicalType() {
        return list.logicalType().asSet();
    }

    @Override
    public List<ClassName> userClasses() {
        return list.userClasses();
    }
}
