package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.model.ClassAccess;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Emits the expression that calls the canonical constructor of a record. */
final class ConstructorCall {

    private ConstructorCall() {}

    /** Returns the call as a self-contained expression, given each component's default. */
    static CodeBlock expression(StructModel struct, Map<String, CodeBlock> arguments, Factories factories) {
        MethodBody body = new MethodBody(new MethodBody.VersionTakers(), List.of(), struct, SplitMethod.Result.NONE);
        CodeBlock call = emit(struct, arguments, new LocalNames(struct), body, factories);
        if (!body.isSplit()) {
            return call;
        }
        body.statement("return $L", call);
        return body.toExpression(struct.className());
    }

    /** Returns the call for use in {@code body}, given each component's argument. Arguments are evaluated in order. */
    static CodeBlock emit(
            StructModel struct,
            Map<String, CodeBlock> arguments,
            LocalNames locals,
            MethodBody body,
            Factories factories) {
        if (!body.isSplit()) {
            return call(struct, struct.components().stream().map(arguments::get), factories);
        }
        // C2 cannot compile the call, so conversions and defaults are evaluated in other parts.
        Map<String, String> variables = new HashMap<>();
        body.forEach(struct.components(), component -> {
            CodeBlock argument = arguments.get(component);
            String variable = locals.of(component);
            if (!CodeBlock.of("$N", variable).equals(argument)) {
                variable = locals.argumentOf(component);
                body.statement("$L =$W$L", body.variable(type(struct, component), variable), argument);
            }
            variables.put(component, variable);
        });
        if (struct.access() instanceof ClassAccess access) {
            return body.part(
                    struct.className(),
                    () -> new ClassMethods(struct, access, locals, variables).create(body, factories));
        }
        CodeBlock call = call(
                struct, struct.components().stream().map(each -> CodeBlock.of("$N", variables.get(each))), factories);
        return isolate(struct, struct.components(), variables, body, call);
    }

    /** Moves a call that takes these components and returns an instance into a part of its own, if the body is split. */
    static CodeBlock isolate(
            StructModel struct,
            List<String> components,
            Map<String, String> variables,
            MethodBody body,
            CodeBlock call) {
        return !body.isSplit()
                ? call
                : body.part(struct.className(), () -> {
                    // The copies make this part larger than FreqInlineSize. C2 would otherwise inline it, and then
                    // reject each of its callers too.
                    components.forEach(each -> body.statement(
                            "$1T $2N = this.$2N", type(struct, each).withoutAnnotations(), variables.get(each)));
                    body.statement("return $L", call);
                });
    }

    private static CodeBlock call(StructModel struct, Stream<CodeBlock> arguments, Factories factories) {
        return Instances.create(struct, arguments.collect(CodeBlock.joining(",$W")), factories);
    }

    static TypeName type(StructModel struct, String component) {
        if (component.equals(struct.taggedFields())) {
            return RuntimeNames.TAGGED_FIELDS;
        }
        FieldModel field = struct.field(component);
        return (struct.keepsInitializer(field) ? field : field.declared()).javaType();
    }
}
