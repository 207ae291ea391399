package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.FieldSchema;
import java.util.List;

/** A {@code List} whose elements are converted. Numbers pass through a primitive array, so that they are not boxed. */
public record ListConversion(TypeName javaType, Conversion element) implements Conversion {

    private boolean isPrimitive() {
        return element.wireType().isPrimitive();
    }

    @Override
    public TypeName wireType() {
        return isPrimitive() ? ArrayTypeName.of(element.wireType()) : ElementLoops.listOf(element.wireType());
    }

    @Override
    public boolean isIdentity() {
        return element.isIdentity();
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        if (isIdentity()) {
            return value;
        }
        CodeBlock body = CodeBlock.builder()
                .addStatement("$T elements = indexed(value)", javaType)
                .addStatement("int size = elements.size()")
                .add(ElementLoops.toWire(element, "size", ElementLoops.nonNull("elements.get(i)", "element"), scope))
                .build();
        return CodeBlock.of(
                "$N($L)",
                scope.method(ElementLoops.methodName(element, "ListToWire"), wireType(), javaType, body),
                value);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        if (isIdentity()) {
            return wire;
        }
        String size = isPrimitive() ? "value.length" : "value.size()";
        CodeBlock converted = element.fromWire(CodeBlock.of(isPrimitive() ? "value[i]" : "value.get(i)"), scope);
        CodeBlock body = CodeBlock.builder()
                .addStatement("$1T[] elements = new $1T[$2L]", Object.class, size)
                .add(ElementLoops.fromWire(element, size, CodeBlock.of("elements[i] = $L", converted)))
                .addStatement("return $T.wrapList(elements)", CodeScope.CONVERSIONS)
                .build();
        return CodeBlock.of(
                "$N($L)",
                scope.method(ElementLoops.methodName(element, "ListFromWire"), javaType, wireType(), body),
                wire);
    }

    @Override
    public boolean acceptsAllWireValues() {
        return element.acceptsAllWireValues();
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.of()", List.class);
    }

    @Override
    public LogicalType logicalType() {
        return element.logicalType();
    }

    @Override
    public List<ClassName> userClasses() {
        return element.userClasses();
    }
}
