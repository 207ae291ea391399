package dev.wirecord.processor.emit;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import dev.wirecord.processor.conversion.StructOptional;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.processor.model.VersionSpan;
import java.util.Optional;
import java.util.Set;

/** Emits the calls of the runtime's {@code ScalarStructs} for a struct that {@linkplain StructModel#isScalar is one value}. */
final class ScalarStructCalls {

    // The types that TaggedReads has a method for. Others are too rare to be worth one.
    private static final Set<String> READ_AS_FIELDS =
            Set.of("Boolean", "Int32", "Int64", "Float", "Float64", "Uuid", "LocalDate", "Instant", "BigDecimal");

    // Those whose method has an overload without a box. A boolean has none, because its boxes are constants.
    private static final Set<String> READ_AS_PRIMITIVES = Set.of("Int32", "Int64", "Float", "Float64");

    private final StructModel struct;
    private final String encoding;

    private ScalarStructCalls(StructModel struct, String encoding) {
        this.struct = struct;
        this.encoding = encoding;
    }

    /** Returns the calls for an element, or for a field that is not tagged. */
    static ScalarStructCalls positional(StructModel struct, VersionSpan span) {
        return new ScalarStructCalls(struct, span.isFlexible(struct) ? "FLEXIBLE" : "CLASSIC");
    }

    /** Returns the calls for a tagged field. */
    static ScalarStructCalls tagged(StructModel struct) {
        return new ScalarStructCalls(struct, "TAGGED");
    }

    CodeBlock read(boolean nullable) {
        return CodeBlock.of("$L(in)", method("read", nullable));
    }

    CodeBlock put(boolean nullable, Object value) {
        return CodeBlock.of("$L(out, at, $L)", method("put", nullable), value);
    }

    /** Returns the call that reads a whole tagged field, if the type has one. */
    Optional<CodeBlock> readField(CodeBlock tag) {
        return Optional.of(typeName())
                .filter(READ_AS_FIELDS::contains)
                .map(type -> CodeBlock.of("$T.read$L(in, head, $L)", RuntimeNames.TAGGED_READS, type, tag));
    }

    /** Returns the call that reads a whole tagged field as a primitive, if the type has one. */
    Optional<CodeBlock> readPrimitiveField(CodeBlock tag, CodeBlock ifNull) {
        return Optional.of(typeName())
                .filter(READ_AS_PRIMITIVES::contains)
                .map(type -> CodeBlock.of("$T.read$L(in, head, $L, $L)", RuntimeNames.TAGGED_READS, type, tag, ifNull));
    }

    /** Returns the call that writes a whole tagged field, or nothing for null. */
    CodeBlock putField(CodeBlock tag, CodeBlock value) {
        return CodeBlock.of("$T.put$L(out, at, $L, $L)", RuntimeNames.TAGGED_WRITES, typeName(), tag, value);
    }

    private CodeBlock method(String verb, boolean nullable) {
        return CodeBlock.of(
                "$T.$L.$L$L$L", RuntimeNames.SCALAR_STRUCTS, encoding, verb, nullable ? "Nullable" : "", typeName());
    }

    private String typeName() {
        return struct.direct() instanceof StructOptional optional
                ? optional.convertedByRuntime()
                        .orElseGet(
                                () -> Encodings.typeName(struct.fields().get(0).scalar()))
                : ((ClassName) struct.valueType()).simpleName();
    }
}
