package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Map;

/**
 * A {@code Map} as an array of the synthetic struct {@code {Key, Value}}. Keys are converted here, because the entries are
 * sorted by wire key. A value is an ordinary field of the entry, with a conversion of its own.
 */
public record MapConversion(TypeName javaType, ClassName entry, Conversion key) implements Conversion {

    @Override
    public TypeName wireType() {
        return ParameterizedTypeName.get(ClassName.get(List.class), entry);
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        return CodeBlock.of(
                "$T.toSortedList($L,$Wkey -> $L,$W$T::new)",
                CodeScope.CONVERSIONS,
                value,
                key.toWire(CodeBlock.of("key"), scope),
                entry);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return CodeBlock.of(
                "$T.toMap($L,$Wentry -> $L,$W$T::value)",
                CodeScope.CONVERSIONS,
                wire,
                key.fromWire(CodeBlock.of("entry.key()"), scope),
                entry);
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.of()", Map.class);
    }

    @Override
    public List<ClassName> userClasses() {
        return key.userClasses();
    }
}
