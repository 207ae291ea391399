package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.StructOptional;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;

/**
 * Emits the code that writes a struct's tag section (KIP-482): the number of fields, then the known ones that do not hold
 * their default in the order of their tags, then the unknown ones.
 */
final class TaggedWriteEmitter {

    private final ValueWrites values;
    private final Accessors accessors;
    private final StructModel struct;
    private final String variable;

    TaggedWriteEmitter(ValueWrites values, Accessors accessors, StructModel struct, String variable) {
        this.values = values;
        this.accessors = accessors;
        this.struct = struct;
        this.variable = variable;
    }

    /**
     * Adds the code, behind the run of fields before the section, which has not ended.
     *
     * @return the call that puts the last part of the section, or the place where it ends
     */
    CodeBlock emit(MethodBody body, FixedWriteRun run) {
        List<FieldModel> known = TaggedReadEmitter.taggedFields(struct);
        if (struct.schema().tagCount() == 0 && struct.keepsTaggedFields()) {
            return run.endWithTaggedFields(body);
        }
        run.end(body);
        if (known.isEmpty() && !struct.keepsTaggedFields()) {
            return CodeBlock.of("out.putNoTaggedFields(at)");
        }
        body.add(CodeBlock.of("\n"));
        List<CodeBlock> counted = new ArrayList<>();
        body.forEach(known, field -> {
            for (CodeBlock isWritten : presence(field, body).conditions()) {
                counted.add(CodeBlock.of("$N ? 1 : 0", MethodNames.flag(field)));
                body.statement("$L = $L", body.variable(TypeName.BOOLEAN, MethodNames.flag(field)), isWritten);
            }
        });
        if (struct.keepsTaggedFields()) {
            counted.add(CodeBlock.of("$L.size()", unknown()));
        }
        if (counted.isEmpty()) {
            return CodeBlock.of("out.putNoTaggedFields(at)");
        }
        body.add(count(counted));
        Deque<Gap> gaps = struct.keepsTaggedFields() ? gaps() : new ArrayDeque<>();
        if (gaps.size() > 1) {
            body.statement("$L = !$L.isEmpty()", body.variable(TypeName.BOOLEAN, unknownFlag()), unknown());
        }
        body.forEach(known, field -> {
            putGaps(gaps, field.schema().tag(), body);
            emitField(field, body);
        });
        if (!struct.keepsTaggedFields()) {
            return WriteEmitter.AT;
        }
        putGaps(gaps, Integer.MAX_VALUE, body);
        Gap last = gaps.remove();
        return last.known() == 0 ? CodeBlock.of("$L.put(out, at, $L)", unknown(), last.first()) : put(last);
    }

    /** A range of tags that the struct does not have, with the first of the known tags before it. The last one ends at -1. */
    private record Gap(int known, int first, int last) {}

    private Deque<Gap> gaps() {
        Deque<Gap> gaps = new ArrayDeque<>();
        int known = 0;
        int next = 0;
        for (int tag : struct.schema().fields().stream()
                .filter(FieldSchema::hasTag)
                .map(FieldSchema::tag)
                .sorted()
                .toList()) {
            if (tag > next) {
                gaps.add(new Gap(known, next, tag - 1));
                known = tag;
            }
            next = tag + 1;
        }
        gaps.add(new Gap(known, next, -1));
        return gaps;
    }

    /** Writes the unknown fields of the gaps below a tag, because tags must ascend. */
    private void putGaps(Deque<Gap> gaps, int tag, MethodBody body) {
        while (gaps.size() > 1 && gaps.element().last() < tag) {
            // An event by name has a gap before each field, and the JIT does not inline that many calls.
            body.begin("if ($N)", unknownFlag());
            body.statement("at = $L", put(gaps.remove()));
            body.end();
        }
    }

    private CodeBlock put(Gap gap) {
        return CodeBlock.of("$L.put(out, at, $L, $L, $L)", unknown(), gap.known(), gap.first(), gap.last());
    }

    /** Returns the variable that says whether there are unknown fields. The flags of known fields start with "has". */
    private String unknownFlag() {
        return variable.equals("anyUnknown") ? "anyUnknownTags" : "anyUnknown";
    }

    private CodeBlock unknown() {
        return Accessors.taggedFields(struct, variable);
    }

    /** Puts the number of fields, given a number for each known field and for the unknown ones. */
    private static CodeBlock count(List<CodeBlock> counted) {
        List<CodeBlock> terms = counted.size() == 1
                ? counted
                : counted.stream().map(TaggedWriteEmitter::term).toList();
        return CodeBlock.builder()
                .addStatement("at = out.putUnsignedVarint(at, $L)", CodeBlock.join(terms, "$W+ "))
                .build();
    }

    private static CodeBlock term(CodeBlock number) {
        return number.toString().contains(" ? ") ? CodeBlock.of("($L)", number) : number;
    }

    private CodeBlock value(FieldModel field) {
        return accessors.wireValue(variable, field);
    }

    /** In which versions the field can be written, and when it is. */
    private VersionBranch presence(FieldModel field, MethodBody body) {
        return body.branch(version -> field.schema().isTagged(version) ? isWritten(field) : CodeBlock.of(""));
    }

    private CodeBlock isWritten(FieldModel field) {
        if (hasNanDefault(field)
                || (field.required() != null && field.declared().isPrimitive())) {
            return CodeBlock.of("true");
        }
        return accessors
                .enums()
                .defaultValue(field)
                .map(constant -> CodeBlock.of("$L != $L", value(field), constant))
                .orElseGet(() -> Defaults.isSet(field, value(field)));
    }

    /** Returns whether the default contains NaN. Kafka always writes such a field, because NaN differs from itself. */
    private static boolean hasNanDefault(FieldModel field) {
        return Defaults.isStruct(field)
                ? field.struct().fields().stream().anyMatch(TaggedWriteEmitter::hasNanDefault)
                : field.schema().type() == ScalarType.FLOAT64
                        && ((Double) field.schema().scalarDefault()).isNaN();
    }

    private void emitField(FieldModel field, MethodBody body) {
        CodeBlock payload = body
                .branch(version -> field.schema().isTagged(version)
                        ? values.tagged(field, value(field), version, body)
                        : CodeBlock.of(""))
                .groups()
                .stream()
                .map(VersionBranch.Group::code)
                .filter(code -> !code.isEmpty())
                .findFirst()
                .orElse(null);
        if (payload == null) {
            return;
        }
        int tag = field.schema().tag();
        OptionalInt size = fixedSize(field);
        body.begin("if ($N)", MethodNames.flag(field));
        if (size.isPresent()) {
            body.statement("at = out.putTag(at, $L, $L)", tag, size.getAsInt());
            body.add(payload);
        } else {
            body.statement("int start = at = out.beginTaggedField(at, $L)", tag);
            body.add(payload);
            body.statement("at = out.endTaggedField(start, at)");
        }
        body.end();
    }

    /**
     * Returns the size of a value that always has the same one. A value that may be rejected has none, because the runtime
     * finds the failed field by its missing size.
     */
    private static OptionalInt fixedSize(FieldModel field) {
        if (field.struct() == null) {
            return isPlainNumber(field) ? OptionalInt.of(field.scalar().size()) : OptionalInt.empty();
        }
        StructModel struct = field.struct();
        boolean isFixed = !field.isArray()
                && struct.isScalar()
                && field.schema().isNullByDefault()
                && struct.fields().stream().allMatch(TaggedWriteEmitter::isPlainNumber)
                && !(struct.direct() instanceof StructOptional optional
                        && optional.convertedByRuntime().isPresent());
        // The marker of a present struct, its fields, and its empty tag section.
        return isFixed
                ? OptionalInt.of(1
                        + struct.fields().stream()
                                .mapToInt(member -> member.scalar().size())
                                .sum()
                        + 1)
                : OptionalInt.empty();
    }

    private static boolean isPlainNumber(FieldModel field) {
        ScalarType scalar = field.scalar();
        return !field.isArray() && scalar.isFixedSize() && scalar != ScalarType.UINT16 && scalar != ScalarType.UINT32;
    }
}
