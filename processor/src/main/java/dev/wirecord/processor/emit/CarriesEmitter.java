package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.MessageModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.processor.model.VersionSpan;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import javax.lang.model.element.Modifier;

/**
 * Emits the methods that say whether a version carries a value, from which a version range chooses. They look only at what
 * the version lacks, so a struct that all versions carry gets no method and its lists are not traversed.
 */
final class CarriesEmitter implements NestedStructs.Checks {

    private static final CodeBlock NONE = CodeBlock.of("");

    private final MessageModel message;
    private final List<VersionSpan> spans;
    private final MethodNames names;
    private final Accessors accessors;
    private final MethodBody.VersionTakers takers = new MethodBody.VersionTakers();
    private final Set<StructModel> referenceTakers = new HashSet<>();
    private final Map<StructModel, Set<Integer>> checkedVersions = new HashMap<>();

    CarriesEmitter(MessageModel message, List<VersionSpan> spans, MethodNames names, Accessors accessors) {
        this.message = message;
        this.spans = spans;
        this.names = names;
        this.accessors = accessors;
    }

    /** Returns the override and the methods that it calls, or nothing if every version carries every value. */
    List<MethodSpec> methods() {
        List<MethodSpec> methods = new ArrayList<>();
        for (StructModel struct : message.structs()) {
            List<Integer> versions = spans.stream()
                    .flatMap(span -> span.versionsOf(struct).stream())
                    .toList();
            Set<Integer> checked = new HashSet<>(versions);
            checked.removeIf(version -> !hasOwnCheck(struct, version)
                    && struct.fields().stream().noneMatch(field -> hasNestedCheck(field, version)));
            checkedVersions.put(struct, checked);
            if (takesReference(struct, versions)) {
                referenceTakers.add(struct);
            }
            // NestedStructs looks into the Java values of synthetic structs, which would be expensive to create.
            if (!checked.isEmpty() && !struct.synthetic()) {
                methods.add(0, method(struct, versions));
            }
        }
        if (!isChecked(message.body())) {
            return List.of();
        }
        methods.add(0, override());
        return methods;
    }

    private MethodSpec override() {
        return MethodSpec.methodBuilder("carries")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PROTECTED)
                .returns(TypeName.BOOLEAN)
                .addParameter(message.body().className(), "message")
                .addParameter(TypeName.INT, "version")
                .addParameter(TypeName.INT, "reference")
                .addStatement(
                        "return $L", call(message.body(), CodeBlock.of("message"), new MethodBody(takers, List.of(0))))
                .build();
    }

    private MethodSpec method(StructModel struct, List<Integer> versions) {
        MethodBody body = new MethodBody(takers, versions);
        for (FieldModel field : struct.fields()) {
            reject(body, version -> isLost(field, version));
        }
        if (struct.keepsTaggedFields()) {
            CodeBlock unknown = CodeBlock.of("value.$N()", struct.taggedFields());
            reject(body, version -> isFlexible(struct, version) ? NONE : CodeBlock.of("!$L.isEmpty()", unknown));
            body.add(NestedStructs.checkTaggedFields(unknown, body));
        }
        // Last, because a loop costs more than the checks above.
        NestedStructs nested = new NestedStructs(this, accessors, body);
        for (FieldModel field : struct.fields()) {
            if (versions.stream().anyMatch(version -> hasNestedCheck(field, version))) {
                CodeBlock check = nested.check(field, Accessors.javaValue("value", field));
                body.add(body.branch(version -> hasNestedCheck(field, version) ? check : NONE)
                        .toStatements());
            }
        }
        body.statement("return true");
        String name = names.canCarry(struct);
        return referenceTakers.contains(struct)
                ? body.toMethod(name, TypeName.BOOLEAN, struct.className(), "value", TypeName.INT, "reference")
                : body.toMethod(name, TypeName.BOOLEAN, struct.className(), "value");
    }

    private static void reject(MethodBody body, IntFunction<CodeBlock> condition) {
        body.branch(condition).conditions().forEach(isLost -> body.add(NestedStructs.rejectIf(isLost)));
    }

    /** Returns the condition that a version loses or rejects the field's own value; empty if it never does. */
    private CodeBlock isLost(FieldModel field, int version) {
        FieldSchema schema = field.schema();
        CodeBlock value = Accessors.javaValue("value", field);
        if (schema.isPresent(version)) {
            return lacksNull(field, version) ? CodeBlock.of("$L == null", value) : NONE;
        }
        return schema.ignorable()
                ? CodeBlock.of("$L$W&& $L", isInReference(schema.versions()), accessors.isGiven(field, value))
                : accessors.isSet(field, value);
    }

    private static String isInReference(Versions versions) {
        if (versions.lowest() == 0) {
            return "reference <= " + versions.highest();
        }
        return "(reference < 0 || reference >= " + versions.lowest()
                + (versions.isOpen() ? ")" : ") && reference <= " + versions.highest());
    }

    private static boolean lacksNull(FieldModel field, int version) {
        return !field.javaNullable().isNone() && !field.javaNullable().contains(version);
    }

    private boolean hasOwnCheck(StructModel struct, int version) {
        if (struct.synthetic()) {
            return struct.keepsTaggedFields() && keepsUnknownCases(struct);
        }
        return struct.keepsTaggedFields()
                || struct.fields().stream()
                        .anyMatch(field -> !field.schema().isPresent(version) || lacksNull(field, version));
    }

    private boolean keepsUnknownCases(StructModel union) {
        return message.structs().stream()
                .flatMap(struct -> struct.fields().stream())
                .anyMatch(field ->
                        union.equals(field.struct()) && field.conversion().keepsUnknownCases());
    }

    private boolean hasNestedCheck(FieldModel field, int version) {
        return field.struct() != null
                && field.schema().isPresent(version)
                && checkedVersions.getOrDefault(field.struct(), Set.of()).contains(version);
    }

    private boolean takesReference(StructModel struct, List<Integer> versions) {
        return struct.fields().stream()
                .anyMatch(field -> versions.stream()
                        .anyMatch(version -> field.schema().isPresent(version)
                                ? hasNestedCheck(field, version) && referenceTakers.contains(field.struct())
                                : field.schema().ignorable()));
    }

    private boolean isFlexible(StructModel struct, int version) {
        return struct.schema().flexible(message.schema().flexible()).contains(version);
    }

    @Override
    public boolean isChecked(StructModel struct) {
        return !checkedVersions.getOrDefault(struct, Set.of()).isEmpty();
    }

    @Override
    public CodeBlock call(StructModel struct, CodeBlock value, MethodBody body) {
        return referenceTakers.contains(struct)
                ? body.call(names.canCarry(struct), value, "reference")
                : body.call(names.canCarry(struct), value);
    }
}
