package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Map;

/**
 * A {@code Map} as an array of the synthetic struct {@code {Key, Value}}. Keys are converted here, because the entries are
 * sorted by wire key. A value is an ordinary field of the entry, with a conversion of its own.
 */
public record MapConversion(TypeName javaType, ClassName entry, Conversion key, TypeName valueType)
        implements Conversion {

    @Override
    public TypeName wireType() {
        return ElementLoops.listOf(entry);
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        CodeBlock body = CodeBlock.builder()
                .add(ElementLoops.newList(entry, "wire", "value.size()"))
                .addStatement("$T invalid = null", entry)
                .beginControlFlow(
                        "for ($T<$T, $T> entry : value.entrySet())",
                        Map.Entry.class,
                        key.javaType().box(),
                        valueType.box())
                .addStatement("$T element = entry.getValue()", valueType.box())
                .add(ElementLoops.atIndex(
                        "wire.size()",
                        ".key",
                        CodeBlock.of("$T key =$W$L", key.javaType(), ElementLoops.nonNull("entry.getKey()", "key")),
                        CodeBlock.of(
                                "wire.add(new $T($L,$W$L))",
                                entry,
                                key.toWire(CodeBlock.of("key"), scope),
                                elementOrPlaceholder())))
                .beginControlFlow("if (element == null)")
                .addStatement("invalid = wire.get(wire.size() - 1)")
                .endControlFlow()
                .endControlFlow()
                .addStatement("$T.sorted(wire, value.keySet())", CodeScope.CONVERSIONS)
                // Reported after sorting, so that a null has the same index as any other error in that value.
                .beginControlFlow("if (invalid != null)")
                .addStatement(
                        "throw $T.failedAt($S + wire.indexOf(invalid) + $S,$Wnew $T($S))",
                        CodeScope.CONVERSIONS,
                        "[",
                        "].value",
                        NullPointerException.class,
                        ElementLoops.nullMessage("value"))
                .endControlFlow()
                .addStatement("return wire")
                .build();
        return CodeBlock.of(
                "$N($L)", scope.method(ElementLoops.methodName(key, "MapToWire"), wireType(), javaType, body), value);
    }

    private String elementOrPlaceholder() {
        if (!valueType.isPrimitive()) {
            return "element";
        }
        return valueType.equals(TypeName.BOOLEAN) ? "element != null && element" : "element == null ? 0 : element";
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        CodeBlock body = CodeBlock.builder()
                .add(ElementLoops.newList(key.javaType(), "keys", "value.size()"))
                .add(ElementLoops.newList(valueType, "values", "value.size()"))
                .add(ElementLoops.indexed(
                        "value.size()",
                        ".key",
                        CodeBlock.of("keys.add($L)", key.fromWire(CodeBlock.of("value.get(i).key()"), scope)),
                        CodeBlock.of("values.add(value.get(i).value())")))
                .addStatement("return $T.toMap(keys, values)", CodeScope.CONVERSIONS)
                .build();
        return CodeBlock.of(
                "$N($L)", scope.method(ElementLoops.methodName(key, "MapFromWire"), javaType, wireType(), body), wire);
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.of()", Map.class);
    }

    @Override
    public List<ClassName> userClasses() {
        return key.userClasses();
    }

    @Override
    public LogicalType logicalType() {
        return LogicalType.of(Kind.MAP);
    }
}
