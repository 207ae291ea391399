package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.FieldSchema;
import java.util.Arrays;
import java.util.List;

/** A Java array that is encoded like a {@code List} of its elements. */
public record ArrayConversion(ArrayTypeName javaType, Conversion element) implements Conversion {

    private boolean isPrimitive() {
        return !element.isIdentity() && element.wireType().isPrimitive();
    }

    @Override
    public TypeName wireType() {
        return isPrimitive() ? ArrayTypeName.of(element.wireType()) : ElementLoops.listOf(element.wireType());
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        if (element.isIdentity()) {
            return CodeBlock.of("$T.asList($L)", Arrays.class, value);
        }
        CodeBlock source = javaType.componentType().isPrimitive()
                ? CodeBlock.of("value[i]")
                : ElementLoops.nonNull("value[i]", "element");
        CodeBlock body = ElementLoops.toWire(element, "value.length", source, scope);
        return CodeBlock.of(
                "$N($L)",
                scope.method(ElementLoops.methodName(element, "ArrayToWire"), wireType(), javaType, body),
                value);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        if (element.isIdentity()) {
            return CodeBlock.of("$L.toArray($L)", wire, newArray("0", scope));
        }
        String size = isPrimitive() ? "value.length" : "value.size()";
        CodeBlock converted = element.fromWire(CodeBlock.of(isPrimitive() ? "value[i]" : "value.get(i)"), scope);
        CodeBlock body = CodeBlock.builder()
                .addStatement("$T elements = $L", javaType, newArray(size, scope))
                .add(ElementLoops.fromWire(element, size, CodeBlock.of("elements[i] = $L", converted)))
                .addStatement("return elements")
                .build();
        return CodeBlock.of(
                "$N($L)",
                scope.method(ElementLoops.methodName(element, "ArrayFromWire"), javaType, wireType(), body),
                wire);
    }

    @Override
    public boolean acceptsAllWireValues() {
        return element.acceptsAllWireValues();
    }

    private CodeBlock newArray(String size, CodeScope scope) {
        TypeName base = javaType.componentType();
        String dimensions = "";
        while (base instanceof ArrayTypeName nested) {
            base = nested.componentType();
            dimensions += "[]";
        }
        if (!(base instanceof ParameterizedTypeName generic)) {
            return CodeBlock.of("new $T[$L]$L", base, size, dimensions);
        }
        // Java cannot create an array of a generic type.
        CodeBlock body = CodeBlock.builder()
                .add("@$T({$S, $S})\n", SuppressWarnings.class, "unchecked", "rawtypes")
                .addStatement("$T elements = new $T[value]$L", javaType, generic.rawType(), dimensions)
                .addStatement("return elements")
                .build();
        return CodeBlock.of("$N($L)", scope.method("newArray", javaType, TypeName.INT, body), size);
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return newArray("0", scope);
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
