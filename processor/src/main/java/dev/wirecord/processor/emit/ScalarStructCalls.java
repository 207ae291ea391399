package dev.wirecord.processor.emit;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import dev.wirecord.processor.conversion.StructOptional;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.processor.model.VersionSpan;

/** Emits the calls of the runtime's {@code ScalarStructs} for a struct that {@linkplain StructModel#isScalar is one value}. */
final class ScalarStructCalls {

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
