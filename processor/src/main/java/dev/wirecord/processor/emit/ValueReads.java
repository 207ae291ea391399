package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.processor.model.VersionSpan;
import dev.wirecord.schema.ScalarType;
import java.util.Objects;
import java.util.Optional;

/** Emits the expressions that read the value of one field, in the versions of one span. */
final class ValueReads {

    private final MethodNames names;
    private final Accessors accessors;
    private final EnumFields enums;
    private final VersionSpan span;
    private final StructArrays arrays;

    ValueReads(MethodNames names, Accessors accessors, VersionSpan span, StructArrays arrays) {
        this.names = names;
        this.accessors = accessors;
        this.enums = accessors.enums();
        this.span = span;
        this.arrays = arrays;
    }

    /** An expression that reads the field at its place in {@code version}. */
    CodeBlock positional(FieldModel field, StructModel owner, int version, MethodBody body) {
        boolean nullable = field.schema().isNullable(version);
        if (field.carrier() == Carrier.STRUCT && nullable) {
            return field.struct().isScalar()
                    ? ScalarStructCalls.positional(field.struct(), span).read(/* nullable= */ true)
                    : CodeBlock.of("in.readStructMarker() ? $L : null", call(field.struct(), body));
        }
        return encoded(field, Encodings.isCompact(field, owner, span, version), nullable, body);
    }

    /** An expression that reads the field as the payload of a tagged field. */
    CodeBlock tagged(FieldModel field, int version, MethodBody body) {
        boolean nullable = field.schema().isNullable(version);
        if (field.carrier() == Carrier.STRUCT && nullable) {
            return field.struct().isScalar()
                    ? accessors.assigned(
                            field, ScalarStructCalls.tagged(field.struct()).read(/* nullable= */ true))
                    : CodeBlock.of("in.readTaggedStructMarker() ? $L : null", call(field.struct(), body));
        }
        return encoded(field, true, nullable, body);
    }

    /** Returns the runtime call that reads a whole tagged field, if the field's type has one. */
    Optional<CodeBlock> taggedField(FieldModel field, CodeBlock tag) {
        if (!field.schema().isNullByDefault() || field.isArray()) {
            return Optional.empty();
        }
        if (field.struct() != null) {
            return field.struct().isScalar() ? scalarStructField(field, tag) : Optional.empty();
        }
        return field.scalar() == ScalarType.STRING
                        && enums.read(field, /* nullable= */ true).isEmpty()
                ? Optional.of(CodeBlock.of("$T.readString(in, head, $L)", RuntimeNames.TAGGED_READS, tag))
                : Optional.empty();
    }

    private Optional<CodeBlock> scalarStructField(FieldModel field, CodeBlock tag) {
        ScalarStructCalls calls = ScalarStructCalls.tagged(field.struct());
        Optional<CodeBlock> primitive = accessors.isUnboxed(field)
                ? calls.readPrimitiveField(tag, accessors.unboxedDefault(field))
                : Optional.empty();
        return primitive.or(() -> calls.readField(tag).map(read -> accessors.assigned(field, read)));
    }

    /** Returns the call that reads a struct that is not null. */
    CodeBlock call(StructModel struct, MethodBody body) {
        return struct.isScalar()
                ? ScalarStructCalls.positional(struct, span).read(/* nullable= */ false)
                : body.call(names.read(struct, span), "in");
    }

    private CodeBlock encoded(FieldModel field, boolean compact, boolean nullable, MethodBody body) {
        if (field.struct() == null) {
            return (compact ? enums.read(field, nullable) : Optional.<CodeBlock>empty())
                    .orElseGet(() -> scalars(field, compact, nullable));
        }
        return field.isArray() ? structs(field, Encodings.prefix(compact, nullable), body) : call(field.struct(), body);
    }

    /** Returns an expression that reads a field without a struct. */
    static CodeBlock scalars(FieldModel field, boolean compact, boolean nullable) {
        String prefix = Encodings.prefix(compact, nullable);
        if (field.isArray()) {
            return CodeBlock.of(
                    "$T.read$L(in, in.read$LArrayLength())",
                    RuntimeNames.ARRAY_READER,
                    Encodings.elements(field, compact),
                    prefix);
        }
        return switch (field.carrier()) {
            case BYTE_BUFFER -> CodeBlock.of("in.readByteBuffer(in.read$LBytesLength())", prefix);
            case BYTE_ARRAY -> CodeBlock.of("in.readByteArray(in.read$LBytesLength())", prefix);
            case RECORDS -> CodeBlock.of("in.readRecords(in.read$LBytesLength())", prefix);
            default ->
                CodeBlock.of(
                        "in.read$L$L()",
                        field.scalar().isFixedSize() ? "" : prefix,
                        Encodings.typeName(field.scalar()));
        };
    }

    private CodeBlock structs(FieldModel field, String prefix, MethodBody body) {
        StructModel struct = field.struct();
        CodeBlock list = body.call(names.readArray(struct, span), "in", arrays.readLength(struct, prefix));
        // Not null at this point, for tools that read @Nullable on what the method returns for other fields.
        boolean isForOthers = arrays.type(struct).isAnnotated()
                && !field.javaType().isAnnotated()
                && field.schema().nullable().isNone();
        return isForOthers ? CodeBlock.of("$T.requireNonNull($L)", Objects.class, list) : list;
    }
}
