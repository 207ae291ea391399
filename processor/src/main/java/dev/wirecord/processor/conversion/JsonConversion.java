package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A value with the {@code AsJson} adapter as UTF-8 JSON bytes. */
public enum JsonConversion implements Conversion {
    OBJECT(Kind.JSON_NON_NULL, "toWire", "fromWire"),
    MAP(Kind.JSON_OBJECT, "toWire", "mapFromWire"),
    NODE(Kind.JSON, "nodeToWire", "nodeFromWire");

    private static final ClassName AS_JSON = ClassName.get("dev.wirecord.json", "AsJson");
    private static final ClassName JSON_NODE = ClassName.get("com.fasterxml.jackson.databind", "JsonNode");

    private final Kind kind;
    private final String encoder;
    private final String decoder;

    JsonConversion(Kind kind, String encoder, String decoder) {
        this.kind = kind;
        this.encoder = encoder;
        this.decoder = decoder;
    }

    @Override
    public TypeName javaType() {
        return switch (this) {
            case OBJECT -> ClassName.get(Object.class);
            case MAP -> ParameterizedTypeName.get(Map.class, String.class, Object.class);
            case NODE -> JSON_NODE;
        };
    }

    @Override
    public TypeName wireType() {
        return ClassName.get(ByteBuffer.class);
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        return CodeBlock.of("$T.$N($L)", AS_JSON, encoder, value);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.$N($L)", AS_JSON, decoder, wire);
    }

    @Override
    public String wireText(String text) {
        throw new IllegalArgumentException("AsJson is encoded as bytes, so its only valid default is \"null\"");
    }

    @Override
    public Optional<String> whyNoDefault(@Nullable String text) {
        return Optional.of("empty bytes are not valid JSON");
    }

    @Override
    public LogicalType logicalType() {
        return LogicalType.of(kind);
    }

    @Override
    public List<ClassName> userClasses() {
        return this == NODE ? List.of(JSON_NODE) : List.of();
    }
}
