package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.processor.model.VersionSpan;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;

/**
 * Emits the statements that skip an untagged retired field, and those that write its default. They use only the wire
 * type, so no constructor or adapter can reject a value that the program no longer needs.
 */
final class RetiredEmitter {

    private final VersionSpan span;
    private final StructArrays arrays;

    RetiredEmitter(VersionSpan span, StructArrays arrays) {
        this.span = span;
        this.arrays = arrays;
    }

    /** Returns the statements that skip the field in a version; none if it has no position there. */
    CodeBlock skip(FieldModel field, StructModel owner, int version, LocalNames locals) {
        return skip(field, owner, version, locals, 0);
    }

    private CodeBlock skip(FieldModel field, StructModel owner, int version, LocalNames locals, int depth) {
        CodeBlock.Builder code = CodeBlock.builder();
        if (!field.schema().isPositional(version)) {
            return code.build();
        }
        boolean nullable = field.schema().isNullable(version);
        boolean compact = Encodings.isCompact(field, owner, span, version);
        StructModel struct = field.struct();
        if (struct == null) {
            return code.addStatement(ValueReads.scalars(field, compact, nullable))
                    .build();
        }
        if (field.isArray()) {
            code.beginControlFlow(
                    "for (int $1N = $2L; $1N > 0; $1N--)",
                    locals.counter(depth),
                    arrays.readLength(struct, Encodings.prefix(compact, nullable)));
        } else if (nullable) {
            code.beginControlFlow("if (in.readStructMarker())");
        }
        struct.schemaFields().forEach(member -> code.add(skip(member, struct, version, locals, depth + 1)));
        if (span.isFlexible(struct)) {
            code.addStatement("in.skipTaggedFields()");
        }
        return (field.isArray() || nullable ? code.endControlFlow() : code).build();
    }

    /** Returns the statements that write the field's default in a version; none if it has no position there. */
    CodeBlock writeDefault(FieldModel field, StructModel owner, int version) {
        FieldSchema schema = field.schema();
        CodeBlock.Builder code = CodeBlock.builder();
        if (!schema.isPositional(version)) {
            return code.build();
        }
        boolean compact = Encodings.isCompact(field, owner, span, version);
        // Records are null by default even where they are not nullable.
        boolean isNull = schema.isNullByDefault() && schema.isNullable(version);
        if (field.isArray() || field.scalar() == ScalarType.BYTES || field.scalar() == ScalarType.RECORDS) {
            code.addStatement("at = out.put$LLength(at, $L)", Encodings.prefix(compact, false), isNull ? -1 : 0);
        } else if (field.struct() == null) {
            code.addStatement("at = out.put$L(at, $L)", ValueWrites.scalar(field, compact), Defaults.value(field));
        } else {
            if (schema.isNullable(version)) {
                code.addStatement("at = out.putStructMarker(at, $L)", !isNull);
            }
            if (!isNull) {
                writeDefaults(field.struct(), version, code);
            }
        }
        return code.build();
    }

    private void writeDefaults(StructModel struct, int version, CodeBlock.Builder code) {
        struct.schemaFields().forEach(member -> code.add(writeDefault(member, struct, version)));
        if (span.isFlexible(struct)) {
            code.addStatement("at = out.putNoTaggedFields(at)");
        }
    }
}
