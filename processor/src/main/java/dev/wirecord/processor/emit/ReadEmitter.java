package dev.wirecord.processor.emit;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.processor.model.VersionSpan;
import dev.wirecord.schema.FieldSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Emits the methods that read a struct, or an array of it, in the versions of one span. */
final class ReadEmitter {

    /** Longer expressions have each of their halves on a line of its own. */
    private static final int MAX_CONDITIONAL = 60;

    private final MethodNames names;
    private final Accessors accessors;
    private final MethodBody.VersionTakers takers;
    private final VersionSpan span;
    private final StructArrays arrays;

    ReadEmitter(
            MethodNames names,
            Accessors accessors,
            MethodBody.VersionTakers takers,
            VersionSpan span,
            StructArrays arrays) {
        this.names = names;
        this.accessors = accessors;
        this.takers = takers;
        this.span = span;
        this.arrays = arrays;
    }

    /** The method that reads one struct. */
    MethodSpec struct(StructModel struct) {
        MethodBody body = new MethodBody(takers, span.versionsOf(struct), struct, SplitMethod.Result.NONE);
        body.statement("return $L", instance(struct, body));
        return body.toMethod(names.read(struct, span), struct.className(), RuntimeNames.INPUT, "in");
    }

    /** Reads what a struct holds, and returns the expression that makes it. */
    private CodeBlock instance(StructModel struct, MethodBody body) {
        LocalNames locals = new LocalNames(struct);
        FixedReadRun run = new FixedReadRun(span, struct, locals);
        Map<String, CodeBlock> arguments = new HashMap<>();
        body.forEach(
                span.placedFields(struct),
                field -> {
                    if (field.isRetired()) {
                        run.end(body);
                        RetiredEmitter retired = new RetiredEmitter(span, arrays);
                        body.add(body.branch(version -> retired.skip(field, struct, version, locals))
                                .toStatements());
                    } else {
                        arguments.put(field.component(), argument(field, struct, body, locals, run));
                    }
                },
                () -> run.end(body));
        if (span.isFlexible(struct)) {
            new TaggedReadEmitter(this, struct, span, locals).emit(body, run, arguments);
        } else {
            run.end(body);
            if (struct.keepsTaggedFields()) {
                arguments.put(struct.taggedFields(), CodeBlock.of("$T.EMPTY", RuntimeNames.TAGGED_FIELDS));
            }
        }
        return ConstructorCall.emit(struct, arguments, locals, body);
    }

    /**
     * The method that reads the elements of an array of structs, or null at a length below 0 where that can come. Most
     * arrays of errors and of what was aborted are empty, and want no memory.
     */
    MethodSpec array(StructModel struct) {
        MethodBody body = new MethodBody(takers, span.versionsOf(struct));
        ClassName type = struct.className();
        boolean nullable = arrays.areNullable(struct);
        body.begin(nullable ? "if (length <= 0)" : "if (length == 0)");
        body.statement(nullable ? "return length < 0 ? null : $T.of()" : "return $T.of()", List.class);
        body.end();
        body.statement("$1T[] elements =$Wnew $1T[length]", type);
        body.begin("for (int i = 0; i < length; i++)");
        body.statement(
                "elements[i] = $L",
                arrays.areAllOf(struct) ? instance(struct, body) : body.call(names.read(struct, span), "in"));
        body.end();
        body.statement("return $T.wrap(elements)", RuntimeNames.OBJECT_LIST);
        return body.toMethod(
                names.readArray(struct, span), arrays.type(struct), RuntimeNames.INPUT, "in", TypeName.INT, "length");
    }

    /** Reads a field at its place, if it has one, and returns what to hand to the constructor. */
    private CodeBlock argument(
            FieldModel field, StructModel struct, MethodBody body, LocalNames locals, FixedReadRun run) {
        FieldSchema schema = field.schema();
        CodeBlock local = CodeBlock.of("$N", locals.of(field.component()));
        boolean tagged = span.versionsOf(struct).stream().anyMatch(schema::isTagged);
        if (span.versionsOf(struct).stream().anyMatch(schema::isPositional)) {
            if (!run.add(field)) {
                run.end(body);
                positional(field, struct, locals.of(field.component()), initialValue(field, tagged), body);
            }
        } else if (!tagged) {
            return accessors.defaultArgument(struct, field);
        }
        return accessors.fromWire(
                field, tagged && Defaults.isStruct(field) ? orDefault(field, local, struct, locals) : local);
    }

    /** What a local variable holds until its field is read. The default of a struct is made when it is sure to be needed. */
    static CodeBlock initialValue(FieldModel field, boolean tagged) {
        return tagged && Defaults.isStruct(field) ? CodeBlock.of("null") : Defaults.value(field);
    }

    /** A struct that may have been in the tag section, or its default. */
    private CodeBlock orDefault(FieldModel field, CodeBlock local, StructModel struct, LocalNames locals) {
        CodeBlock isRead = isNullRead(field, struct)
                ? CodeBlock.of("$N", locals.flagOf(field.component()))
                : CodeBlock.of("$L != null", local);
        return CodeBlock.of("$L ? $L : $L", isRead, local, Defaults.value(field));
    }

    /** Whether null can be read for a struct that is not null by default, so that it does not say that nothing was read. */
    boolean isNullRead(FieldModel field, StructModel struct) {
        return Defaults.isStruct(field) && span.versionsOf(struct).stream().anyMatch(field.schema()::isNullable);
    }

    /** Reads a field at its place into a local variable, which gets another value in versions that lack the field there. */
    private void positional(FieldModel field, StructModel owner, String local, CodeBlock other, MethodBody body) {
        FieldSchema schema = field.schema();
        VersionBranch branch =
                body.branch(version -> schema.isPositional(version) ? value(field, owner, version, body) : other);
        List<VersionBranch.Group> groups = branch.groups();
        if (branch.isUniform()) {
            body.statement(
                    "$L =$W$L",
                    body.variable(field.wireType(), local),
                    groups.get(0).code());
        } else if (groups.size() == 2) {
            int first = groups.get(1).code().equals(other) ? 0 : 1;
            VersionBranch.Group chosen = groups.get(first);
            CodeBlock last = operand(groups.get(1 - first).code());
            CodeBlock either = CodeBlock.of("$L ? $L : $L", chosen.condition(), operand(chosen.code()), last);
            boolean isLong = either.toString().length() > MAX_CONDITIONAL;
            body.statement(
                    isLong ? "$L = $L\n? $L\n: $L" : "$L = $L ? $L : $L",
                    body.variable(field.wireType(), local),
                    chosen.condition(),
                    operand(chosen.code()),
                    last);
        } else if (Defaults.isStruct(field)) {
            body.declare(field.wireType(), local);
            body.add(body.branch(version -> CodeBlock.of(
                            "$L = $L;\n",
                            local,
                            schema.isPositional(version) ? value(field, owner, version, body) : other))
                    .toStatements());
        } else {
            body.statement("$L = $L", body.variable(field.wireType(), local), other);
            body.add(body.branch(version -> schema.isPositional(version)
                            ? CodeBlock.of("$L = $L;\n", local, value(field, owner, version, body))
                            : CodeBlock.of(""))
                    .toStatements());
        }
    }

    /** An expression as a part of a conditional one. */
    private static CodeBlock operand(CodeBlock code) {
        return code.toString().contains(" ? ") ? CodeBlock.of("($L)", code) : code;
    }

    /** An expression that reads the field at its place in {@code version}. */
    private CodeBlock value(FieldModel field, StructModel owner, int version, MethodBody body) {
        boolean nullable = field.schema().isNullable(version);
        if (field.carrier() == Carrier.STRUCT && nullable) {
            return CodeBlock.of("in.readStructMarker() ? $L : null", struct(field, body));
        }
        return encoded(field, Encodings.isCompact(field, owner, span, version), nullable, body);
    }

    /** An expression that reads the field as the payload of a tagged field. */
    CodeBlock taggedValue(FieldModel field, int version, MethodBody body) {
        boolean nullable = field.schema().isNullable(version);
        if (field.carrier() == Carrier.STRUCT && nullable) {
            return CodeBlock.of("in.readTaggedStructMarker() ? $L : null", struct(field, body));
        }
        return encoded(field, true, nullable, body);
    }

    private CodeBlock struct(FieldModel field, MethodBody body) {
        return body.call(names.read(field.struct(), span), "in");
    }

    private CodeBlock encoded(FieldModel field, boolean compact, boolean nullable, MethodBody body) {
        if (field.struct() == null) {
            return (compact ? accessors.enumNames(field) : Optional.<CodeBlock>empty())
                    .map(table -> CodeBlock.of("$L.read$L(in)", table, Encodings.prefix(false, nullable)))
                    .orElseGet(() -> scalars(field, compact, nullable));
        }
        return field.isArray() ? structs(field, Encodings.prefix(compact, nullable), body) : struct(field, body);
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
