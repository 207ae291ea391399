package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Set;

/** A {@code Set} as an array that is sorted by wire value. */
public record SetConversion(TypeName javaType, Conversion element) implements Conversion {

    @Override
    public TypeName wireType() {
        return ElementLoops.listOf(element.wireType());
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        CodeBlock body = CodeBlock.builder()
                .add(ElementLoops.newList(element.wireType(), "wire", "value.size()"))
                .beginControlFlow("for ($T element : value)", element.javaType().box())
                .add(ElementLoops.atIndex(
                        "wire.size()",
                        "",
                        ElementLoops.nonNull("element", "element"),
                        CodeBlock.of("wire.add($L)", element.toWire(CodeBlock.of("element"), scope))))
                .endControlFlow()
                .addStatement("return $T.sorted(wire, value)", CodeScope.CONVERSIONS)
                .build();
        return CodeBlock.of(
                "$N($L)",
                scope.method(ElementLoops.methodName(element, "SetToWire"), wireType(), javaType, body),
                value);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        if (element instanceof Plain) {
            return CodeBlock.of("$1T.toSet($2L, $2L)", CodeScope.CONVERSIONS, wire);
        }
        CodeBlock converted = element.fromWire(CodeBlock.of("value.get(i)"), scope);
        CodeBlock body = CodeBlock.builder()
                .add(ElementLoops.newList(element.javaType(), "elements", "value.size()"))
                .add(ElementLoops.fromWire(element, "value.size()", CodeBlock.of("elements.add($L)", converted)))
                .addStatement("return $T.toSet(elements, value)", CodeScope.CONVERSIONS)
                .build();
        return CodeBlock.of(
                "$N($L)",
                scope.method(ElementLoops.methodName(element, "SetFromWire"), javaType, wireType(), body),
                wire);
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.of()", Set.class);
    }

    @Override
    public LogicalType logicalType() {
        return element.logicalType().asSet();
    }

    @Override
    public List<ClassName> userClasses() {
        return element.userClasses();
    }
}
