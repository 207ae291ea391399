package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Set;

/** A {@code Set}, or a {@code List} whose elements are converted, as an array. */
public record CollectionConversion(TypeName javaType, boolean isSet, Conversion element) implements Conversion {

    private static final CodeBlock ELEMENT = CodeBlock.of("element");

    @Override
    public TypeName wireType() {
        return ParameterizedTypeName.get(
                ClassName.get(List.class), element.wireType().box());
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        return call(isSet ? "toSortedList" : "toList", value, element.toWire(ELEMENT, scope));
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return call(isSet ? "toSet" : "toList", wire, element.fromWire(ELEMENT, scope));
    }

    private static CodeBlock call(String method, CodeBlock collection, CodeBlock converted) {
        return CodeBlock.of("$T.$L($L,$W$L -> $L)", CodeScope.CONVERSIONS, method, collection, ELEMENT, converted);
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.of()", isSet ? Set.class : List.class);
    }

    @Override
    public Meaning meaning() {
        return element.meaning();
    }

    @Override
    public List<ClassName> userClasses() {
        return element.userClasses();
    }
}
