package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.processor.model.VersionSpan;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Emits the code that reads a struct's tag section (KIP-482). */
final class TaggedReadEmitter {

    private final ReadEmitter reads;
    private final ValueReads values;
    private final StructModel struct;
    private final VersionSpan span;
    private final LocalNames locals;

    TaggedReadEmitter(ReadEmitter reads, ValueReads values, StructModel struct, VersionSpan span, LocalNames locals) {
        this.reads = reads;
        this.values = values;
        this.struct = struct;
        this.span = span;
        this.locals = locals;
    }

    /** Fields with a tag in any version, in the order of their tags. */
    static List<FieldModel> taggedFields(StructModel struct) {
        return struct.fields().stream()
                .filter(field -> field.schema().hasTag())
                .sorted(Comparator.comparing(field -> field.schema().tag()))
                .toList();
    }

    /** Adds the code, behind the run of fields before the section, and what the constructor gets for the unknown fields. */
    void emit(MethodBody body, FixedReadRun run, Map<String, CodeBlock> arguments) {
        List<FieldModel> known = taggedFields(struct);
        List<FieldModel> retired = struct.schemaFields().stream()
                .filter(field -> field.isRetired() && field.schema().hasTag())
                .toList();
        if (known.isEmpty() && retired.isEmpty()) {
            emitWithoutKnown(body, run, arguments);
            return;
        }
        run.end(body);
        declareLocals(known, body);
        body.begin("for (int left = in.readTaggedFieldCount(), tag = -1; left > 0; left--)");
        body.statement("tag = in.readTag(tag)");
        body.statement("int end = in.readTaggedFieldEndIndex()");
        body.begin("switch (tag)");
        emitCases(known, body);
        for (FieldModel field : retired) {
            body.add(CodeBlock.of(
                    "case $L -> in.skipToIndex(end); // retired\n",
                    field.schema().tag()));
        }
        if (struct.keepsTaggedFields()) {
            body.statement("default -> $1N = $1N.add(in, tag, end)", unknownLocal());
            arguments.put(struct.taggedFields(), CodeBlock.of("$N.toTaggedFields()", unknownLocal()));
        } else {
            body.statement("default -> in.skipToIndex(end)");
        }
        body.end();
        body.statement("in.requireTaggedFieldEndIndex(tag, end)");
        body.end();
    }

    private void emitWithoutKnown(MethodBody body, FixedReadRun run, Map<String, CodeBlock> arguments) {
        if (struct.keepsTaggedFields()) {
            run.endWithTaggedFields(body);
            arguments.put(struct.taggedFields(), CodeBlock.of("$N", unknownLocal()));
        } else {
            run.end(body);
            body.statement("in.skipTaggedFields()");
        }
    }

    private String unknownLocal() {
        return locals.of(struct.taggedFields());
    }

    private void declareLocals(List<FieldModel> known, MethodBody body) {
        List<Integer> versions = span.versionsOf(struct);
        body.add(CodeBlock.of("\n"));
        body.forEach(known, field -> {
            boolean declared = versions.stream().anyMatch(field.schema()::isPositional);
            if (!declared && versions.stream().anyMatch(field.schema()::isTagged)) {
                body.statement(
                        "$L = $L",
                        body.variable(reads.type(field), locals.of(field.component())),
                        reads.initialValue(field, true));
            }
            if (isFlagged(field)) {
                body.statement(
                        "$L = $L",
                        body.variable(TypeName.BOOLEAN, locals.flagOf(field.component())),
                        isAtItsPlace(field, body));
            }
        });
        if (struct.keepsTaggedFields()) {
            TypeName collector = RuntimeNames.TAGGED_FIELDS_COLLECTOR;
            body.statement("$L = $T.NONE", body.variable(collector, unknownLocal()), collector);
        }
    }

    /** Whether a variable of its own says that the field has been read. */
    private boolean isFlagged(FieldModel field) {
        return reads.isNullRead(field, struct)
                && span.versionsOf(struct).stream().anyMatch(field.schema()::isTagged);
    }

    /** A condition that holds in the versions that have the field at its place. */
    private static String isAtItsPlace(FieldModel field, MethodBody body) {
        return body
                .branch(version -> CodeBlock.of(field.schema().isPositional(version) ? "true" : ""))
                .groups()
                .stream()
                .filter(group -> !group.code().isEmpty())
                .map(VersionBranch.Group::condition)
                .findFirst()
                .orElse("false");
    }

    private void emitCases(List<FieldModel> known, MethodBody body) {
        if (!body.isSplit()) {
            known.forEach(field -> emitCase(field, body));
            return;
        }
        for (List<FieldModel> group : SplitMethod.partition(known)) {
            Runnable cases = () -> {
                body.begin("switch (tag)");
                group.forEach(field -> emitCase(field, body));
                body.end();
            };
            CodeBlock tags = group.stream()
                    .map(field -> CodeBlock.of("$L", field.schema().tag()))
                    .collect(CodeBlock.joining(",$W"));
            body.statement("case $L -> $L", tags, body.part(TypeName.VOID, cases, "tag"));
        }
    }

    private void emitCase(FieldModel field, MethodBody body) {
        int tag = field.schema().tag();
        VersionBranch branch = body.branch(version -> field.schema().isTagged(version)
                ? CodeBlock.of("$N = $L", locals.of(field.component()), values.tagged(field, version, body))
                : CodeBlock.of(
                        "throw in.tagNotInVersion($L, $S)", tag, field.schema().tagged()));
        List<VersionBranch.Group> groups = branch.groups();
        if (branch.isUniform() && !isFlagged(field)) {
            body.statement("case $L -> $L", tag, groups.get(0).code());
            return;
        }
        body.begin("case $L ->", tag);
        if (!branch.isUniform()) {
            body.begin("if ($L)", groups.get(0).condition());
            body.statement("$L", groups.get(0).code());
            body.end();
        }
        body.statement("$L", groups.get(groups.size() - 1).code());
        if (isFlagged(field)) {
            body.statement("$N = true", locals.flagOf(field.component()));
        }
        body.end();
    }
}
