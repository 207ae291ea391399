package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.processor.model.VersionSpan;
import dev.wirecord.schema.ScalarType;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Emits the statements that write the value of one field, in the versions of one span. */
final class ValueWrites {

    private final MethodNames names;
    private final Accessors accessors;
    private final VersionSpan span;
    private final ScalarLists scalarLists;

    ValueWrites(MethodNames names, Accessors accessors, VersionSpan span, ScalarLists scalarLists) {
        this.names = names;
        this.accessors = accessors;
        this.span = span;
        this.scalarLists = scalarLists;
    }

    /** Returns the statements that write the field at its position in a version; none if it has no position there. */
    CodeBlock positional(FieldModel field, StructModel owner, int version, MethodBody body) {
        if (!field.schema().isPositional(version)) {
            return CodeBlock.of("");
        }
        String record = names.variable(owner);
        boolean isUsedAgain = needsNullCheck(field, version)
                || field.carrier() == Carrier.PRIMITIVE_ARRAY
                || (field.carrier() == Carrier.STRUCT
                        && field.schema().isNullable(version)
                        && !field.struct().isScalar());
        Function<CodeBlock, CodeBlock> write = value -> positional(field, owner, value, version, body);
        return isUsedAgain ? readOnce(record, field, version, write) : write.apply(accessors.wireValue(record, field));
    }

    /**
     * Returns statements that read a field into a variable, and write that. A getter may return another value on each call,
     * and a marker or length must describe the bytes that follow it.
     */
    CodeBlock readOnce(String record, FieldModel field, int version, Function<CodeBlock, CodeBlock> write) {
        CodeBlock variable = CodeBlock.of("$N", Accessors.wireVariable(record, field));
        CodeBlock.Builder code = CodeBlock.builder();
        if (!accessors.hasWireVariable(field)) {
            code.addStatement("var $L = $L", variable, accessors.wireValue(record, field));
        }
        if (needsNullCheck(field, version)) {
            code.addStatement("requireNonNull($L, $S)", variable, Accessors.pathName(field));
        }
        return code.add(write.apply(variable)).build();
    }

    /** Returns whether a null could be written although the version forbids it. The struct's check saw an earlier read. */
    private boolean needsNullCheck(FieldModel field, int version) {
        if (!field.schema().nullable().isNone()) {
            return !field.schema().isNullable(version);
        }
        boolean encodesNull = (field.carrier() != Carrier.VALUE && field.carrier() != Carrier.STRUCT)
                || accessors.enums().find(field).isPresent();
        return encodesNull && !accessors.hasWireVariable(field);
    }

    private CodeBlock positional(FieldModel field, StructModel owner, CodeBlock value, int version, MethodBody body) {
        if (field.carrier() == Carrier.STRUCT && field.schema().isNullable(version)) {
            return field.struct().isScalar()
                    ? statement(
                            "at = $L",
                            ScalarStructCalls.positional(field.struct(), span).put(/* nullable= */ true, value))
                    : nullableStruct("putStructMarker", field, value, body);
        }
        return encoded(field, value, Encodings.isCompact(field, owner, span, version), body);
    }

    /** Returns the runtime call that writes a whole tagged field unless it is null, if the field's type has one. */
    Optional<CodeBlock> taggedField(FieldModel field, CodeBlock tag, CodeBlock value) {
        if (!field.schema().isNullByDefault() || field.isArray()) {
            return Optional.empty();
        }
        if (field.struct() != null) {
            return Optional.of(field.struct())
                    .filter(StructModel::isScalar)
                    .map(struct -> ScalarStructCalls.tagged(struct).putField(tag, value));
        }
        Optional<CodeBlock> enumNames = accessors.enums().writer(field);
        if (accessors.enums().find(field).isPresent()) {
            return enumNames.map(codec -> CodeBlock.of("$L.putTagged(out, at, $L, $L)", codec, tag, value));
        }
        return field.scalar() == ScalarType.STRING && enumNames.isEmpty()
                ? Optional.of(CodeBlock.of("$T.putString(out, at, $L, $L)", RuntimeNames.TAGGED_WRITES, tag, value))
                : Optional.empty();
    }

    /** Statements that write the field as the payload of a tagged field. */
    CodeBlock tagged(FieldModel field, CodeBlock value, int version, MethodBody body) {
        if (field.carrier() == Carrier.STRUCT && field.schema().isNullable(version)) {
            if (field.struct().isScalar()) {
                return statement(
                        "at = $L", ScalarStructCalls.tagged(field.struct()).put(/* nullable= */ true, value));
            }
            return field.schema().isNullByDefault()
                    ? presentStruct(field, value, body)
                    : nullableStruct("putTaggedStructMarker", field, value, body);
        }
        return encoded(field, value, true, body);
    }

    /** A tagged field is written when it does not hold its default, so where that is null there is a struct. */
    private CodeBlock presentStruct(FieldModel field, CodeBlock value, MethodBody body) {
        return CodeBlock.builder()
                .addStatement("at = out.putTaggedStructMarker(at, true)")
                .add(struct(field, notNull(field, value), body))
                .build();
    }

    private CodeBlock nullableStruct(String marker, FieldModel field, CodeBlock value, MethodBody body) {
        return CodeBlock.builder()
                .addStatement("at = out.$L(at, $L != null)", marker, value)
                .beginControlFlow("if ($L != null)", value)
                .add(struct(field, value, body))
                .endControlFlow()
                .build();
    }

    private CodeBlock struct(FieldModel field, CodeBlock value, MethodBody body) {
        return statement("at = $L", call(field.struct(), value, body));
    }

    /** Returns the call that writes a struct that is not null. */
    CodeBlock call(StructModel struct, Object value, MethodBody body) {
        return struct.isScalar()
                ? ScalarStructCalls.positional(struct, span).put(/* nullable= */ false, value)
                : body.call(names.write(struct, span), "out", "at", value);
    }

    /** A struct that is not null at this point, for tools that read {@code @Nullable} on its type. */
    private static CodeBlock notNull(FieldModel field, CodeBlock value) {
        return field.javaType().isAnnotated() ? CodeBlock.of("$T.requireNonNull($L)", Objects.class, value) : value;
    }

    private CodeBlock encoded(FieldModel field, CodeBlock value, boolean compact, MethodBody body) {
        if (field.isArray()) {
            return field.struct() != null
                    ? statement(
                            "at = $L",
                            body.call(
                                    names.writeArray(field.struct(), span, new ArrayForm(compact, field.isStructSet())),
                                    "out",
                                    "at",
                                    value))
                    : array(field, value, compact);
        }
        Optional<CodeBlock> enumNames = compact ? accessors.enums().writer(field) : Optional.empty();
        if (enumNames.isPresent()) {
            return statement("at = $L.put(out, at, $L)", enumNames.get(), value);
        }
        return switch (field.carrier()) {
            case STRUCT -> struct(field, notNull(field, value), body);
            case RECORDS -> statement("at = out.put$LRecords(at, $L)", Encodings.prefix(compact, false), value);
            case BYTE_BUFFER, BYTE_ARRAY ->
                statement("at = out.put$LBytes(at, $L)", Encodings.prefix(compact, false), value);
            default -> statement("at = out.put$L(at, $L)", scalar(field, compact), value);
        };
    }

    /** A string that is null in some versions has one method for all: nulls elsewhere have been refused before. */
    static String scalar(FieldModel field, boolean compact) {
        String type = Encodings.typeName(field.scalar());
        boolean nullable = !field.schema().nullable().isNone();
        return field.scalar().isFixedSize() ? type : Encodings.prefix(compact, nullable) + type;
    }

    private CodeBlock array(FieldModel field, CodeBlock value, boolean compact) {
        String prefix = Encodings.prefix(compact, false);
        String elements = Encodings.elements(field, compact);
        CodeBlock put = statement("at = $T.put$L(out, at, $L)", RuntimeNames.ARRAY_WRITER, elements, value);
        if (field.carrier() == Carrier.PRIMITIVE_ARRAY) {
            return CodeBlock.builder()
                    .addStatement("at = out.put$LLength(at, $T.length($L))", prefix, RuntimeNames.ARRAY_WRITER, value)
                    .add(put)
                    .build();
        }
        return field.scalar() == ScalarType.STRING ? put : statement("at = $L", scalarLists.put(field, value, compact));
    }

    private static CodeBlock statement(String format, Object... args) {
        return CodeBlock.builder().addStatement(format, args).build();
    }
}
