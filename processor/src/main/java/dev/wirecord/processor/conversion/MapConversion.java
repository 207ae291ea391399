package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.FieldSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * A {@code Map} as an array of the synthetic struct {@code {Key, Value}}. Keys are converted here, because the entries are
 * sorted by wire key. A value is an ordinary field of the entry, with a conversion of its own.
 */
public record MapConversion(TypeName javaType, ClassName entry, Conversion key, TypeName valueType)
        implements Conversion {

    /**
     * The keys that go directly into a {@code HashMap}, which is up to 1.5 times as fast as collecting them first. Their hash
     * collisions need no limit, because it keeps them in a search tree. Strings are collected, because a few need no hashing.
     */
    private static final Set<TypeName> DIRECT_KEYS =
            Set.of(ClassName.get(Integer.class), ClassName.get(Long.class), ClassName.get(UUID.class));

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
        CodeBlock converted = key.fromWire(CodeBlock.of("value.get(i).key()"), scope);
        boolean isDirect =
                key instanceof Plain && DIRECT_KEYS.contains(key.javaType().box());
        CodeBlock body = isDirect ? fillMap() : collectThenFill(converted);
        return CodeBlock.of(
                "$N($L)", scope.method(ElementLoops.methodName(key, "MapFromWire"), javaType, wireType(), body), wire);
    }

    private CodeBlock fillMap() {
        return CodeBlock.builder()
                .addStatement(
                        "$T map =$Wnew $T<>(value.size() + (value.size() + 2) / 3)", javaType, LinkedHashMap.class)
                .beginControlFlow("for (int i = 0; i < value.size(); i++)")
                .beginControlFlow("if (map.put(value.get(i).key(), value.get(i).value()) != null)")
                .addStatement(
                        "throw $T.failedAt($S + i + $S,$Wnew $T($S))",
                        CodeScope.CONVERSIONS,
                        "[",
                        "].key",
                        IllegalArgumentException.class,
                        "duplicate key")
                .endControlFlow()
                .endControlFlow()
                .addStatement("return $T.wrapMap(map)", CodeScope.CONVERSIONS)
                .build();
    }

    /** Emits statements that convert all keys first, so that the runtime can check their order and their hash collisions. */
    private CodeBlock collectThenFill(CodeBlock converted) {
        return CodeBlock.builder()
                .add(ElementLoops.newList(key.javaType(), "keys", "value.size()"))
                .add(ElementLoops.newList(valueType, "values", "value.size()"))
                .add(ElementLoops.indexed(
                        "value.size()",
                        ".key",
                        CodeBlock.of("keys.add($L)", converted),
                        CodeBlock.of("values.add(value.get(i).value())")))
                .addStatement("return $T.toMap(keys, values)", CodeScope.CONVERSIONS)
                .build();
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
