package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.LogicalType.Unknown;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * An enum without codes as the names of its constants.
 *
 * @param names the stored names of the constants that can be written, sorted
 * @param fallback the {@code @KafkaUnknown} constant, if there is one
 * @param renamed the constants whose Java names differ, by their stored names
 */
public record NamedEnumConversion(
        ClassName javaType, List<String> names, @Nullable String fallback, SortedMap<String, String> renamed)
        implements ConstantConversion {

    @Override
    public TypeName wireType() {
        return ClassName.get(String.class);
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        return CodeBlock.of("$L.toName($L)", scope.enumCodec(this), value);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$L.fromName($L)", scope.enumCodec(this), wire);
    }

    @Override
    public boolean acceptsAllWireValues() {
        return fallback != null;
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.$N", javaType, constant(String.valueOf(field.scalarDefault())));
    }

    @Override
    public String wireText(String text) {
        return names.stream()
                .filter(name -> constant(name).equals(text))
                .findFirst()
                .or(() -> Optional.of(text).filter(names::contains))
                .orElseThrow(() -> new IllegalArgumentException("the constants that can be written are "
                        + String.join(", ", names.stream().map(this::constant).toList())));
    }

    private String constant(String storedName) {
        return renamed.getOrDefault(storedName, storedName);
    }

    @Override
    public Optional<String> whyNoDefault(@Nullable String text) {
        return text == null || text.isEmpty()
                ? Optional.of(javaType.simpleName() + " is encoded by name")
                : Optional.empty();
    }

    @Override
    public LogicalType logicalType() {
        return LogicalType.of(Kind.ENUM)
                .withNames(names)
                .withUnknown(fallback == null ? Unknown.REJECTED : Unknown.REPLACED);
    }

    @Override
    public List<ClassName> userClasses() {
        return List.of(javaType);
    }
}
