package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.SealedConversion;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.processor.model.VersionSpan;
import java.util.List;
import java.util.function.Function;

/**
 * Emits the methods that read and write a sealed interface in the versions of one span. Its struct is a tag section whose
 * only field is the case, so both switch on the code.
 */
final class SealedEmitter {

    private final StructModel struct;
    private final SealedConversion sealed;
    private final MethodNames names;
    private final MethodBody.VersionTakers takers;
    private final VersionSpan span;
    private final CodeBlock table;

    SealedEmitter(
            StructModel struct,
            SealedConversion sealed,
            MethodNames names,
            LookupTables tables,
            MethodBody.VersionTakers takers,
            VersionSpan span) {
        this.struct = struct;
        this.sealed = sealed;
        this.names = names;
        this.takers = takers;
        this.span = span;
        this.table = tables.cases(sealed, struct.schema().name());
    }

    MethodSpec read() {
        MethodBody body = new MethodBody(takers, span.versionsOf(struct));
        body.statement("$T value = null", sealed.javaType());
        body.statement("int count = 0");
        body.statement("$1T unknown = $1T.NONE", RuntimeNames.TAGGED_FIELDS_COLLECTOR);
        body.begin("for (int left = in.readTaggedFieldCount(), tag = -1, code = -1; left > 0; left--)");
        body.statement("tag = in.readTag(tag)");
        body.statement("int end = in.readTaggedFieldEndIndex()");
        if (sealed.isContiguous()) {
            body.begin("if (tag < 0 || tag >= $L)", struct.fields().size());
        } else {
            body.begin("if (!$L.hasCode(tag))", table);
        }
        body.statement("unknown = unknown.add(in, tag, end)");
        body.next("else if (in.readTaggedStructMarker())");
        // A lenient reader accepts a repeated tag, whose last value counts.
        body.statement("count += tag == code ? 0 : 1");
        body.statement("code = tag");
        body.add(assignByCode("value", field -> body.call(names.read(field.struct(), span), "in")));
        body.end();
        body.statement("in.requireTaggedFieldEndIndex(tag, end)");
        body.end();
        body.statement("$L.requireOne(count + unknown.toTaggedFields().size())", table);
        SealedConversion.Case fallback = sealed.fallback();
        body.begin("if (value == null)");
        if (fallback == null) {
            body.statement("throw $L.unknownCode(unknown.toTaggedFields())", table);
        } else {
            body.statement("return new $T(unknown.toTaggedFields())", fallback.type());
        }
        body.end();
        body.statement("return value");
        return body.toMethod(names.read(struct, span), sealed.javaType(), RuntimeNames.INPUT, "in");
    }

    MethodSpec write() {
        MethodBody body = new MethodBody(takers, span.versionsOf(struct));
        body.statement("int code = $L.codeOf(value)", table);
        body.begin("if (code < 0)");
        SealedConversion.Case fallback = sealed.fallback();
        if (fallback != null) {
            body.begin("if (value instanceof $T unknown)", fallback.type());
            body.statement(
                    "return $L.putUnknown(out, at, $L)", table, Accessors.unknownCase("unknown", fallback.component()));
            body.end();
        }
        body.statement("throw $L.noCode(value)", table);
        body.end();
        body.statement(TaggedWriteEmitter.BEGIN_SECTION);
        body.statement("int start = out.beginTaggedField(at, code)");
        body.statement("at = out.putTaggedStructMarker(start, true)");
        body.add(assignByCode(
                "at",
                field -> body.call(
                        names.write(field.struct(), span),
                        "out",
                        "at",
                        CodeBlock.of("($T) value", field.struct().className()))));
        body.statement("at = out.endTaggedField(start, at)");
        body.statement("return $L", TaggedWriteEmitter.endSection(0));
        return body.toMethod(
                names.write(struct, span),
                TypeName.INT,
                RuntimeNames.OUTPUT,
                "out",
                TypeName.INT,
                "at",
                sealed.javaType(),
                "value");
    }

    /** Emits a switch on {@code code}, which is known to be valid, so the last case is the default. */
    private CodeBlock assignByCode(String variable, Function<FieldModel, CodeBlock> result) {
        List<FieldModel> cases = struct.fields();
        CodeBlock.Builder code = CodeBlock.builder().add("$N = switch (code) {\n$>", variable);
        for (int i = 0; i < cases.size(); i++) {
            code.addStatement(
                    "$L -> $L",
                    i < cases.size() - 1 ? "case " + cases.get(i).schema().tag() : "default",
                    result.apply(cases.get(i)));
        }
        return code.add("$<};\n").build();
    }
}
