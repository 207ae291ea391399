package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.lang.model.element.Modifier;

/**
 * Moves the writes and comparisons of a wide class's factory into methods of their own. HotSpot does not compile a method
 * above 8,000 bytes, and C2 does not compile one with that many parameters. Only code that needs nothing but the instance
 * and its field's parameter can be moved.
 */
final class FactoryParts {

    private final ClassMethods methods;
    private final Map<String, CodeBlock> writes = new LinkedHashMap<>();
    private final Map<String, CodeBlock> conditions = new LinkedHashMap<>();
    private final List<MethodSpec> parts = new ArrayList<>();

    FactoryParts(ClassMethods methods) {
        this.methods = methods;
    }

    void addWrite(String component, CodeBlock statements) {
        writes.put(component, statements);
    }

    void addCondition(String component, CodeBlock condition) {
        conditions.put(component, condition);
    }

    /** Adds the calls for the writes since the last flush, so that setters keep their order. */
    void flushWrites(CodeBlock.Builder code) {
        flush(writes, "set", TypeName.VOID, group -> CodeBlock.join(group, "")).forEach(code::addStatement);
    }

    /** Returns the calls that evaluate the conditions. */
    List<CodeBlock> flushConditions() {
        return flush(
                conditions,
                "has",
                TypeName.BOOLEAN,
                group -> CodeBlock.builder()
                        .addStatement("return $L", CodeBlock.join(group, "$W&& "))
                        .build());
    }

    List<MethodSpec> methods() {
        return parts;
    }

    private List<CodeBlock> flush(
            Map<String, CodeBlock> pending, String verb, TypeName returns, Function<List<CodeBlock>, CodeBlock> body) {
        List<CodeBlock> calls = new ArrayList<>();
        for (List<String> group : SplitMethod.partition(List.copyOf(pending.keySet()))) {
            MethodSpec.Builder part = MethodSpec.methodBuilder(
                            verb + methods.struct().schema().name() + "Part" + parts.size())
                    .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                    .returns(returns)
                    .addParameter(methods.struct().className(), methods.instance());
            group.forEach(component ->
                    part.addParameter(methods.type(component), methods.locals().of(component)));
            MethodSpec built = part.addCode(
                            body.apply(group.stream().map(pending::get).toList()))
                    .build();
            parts.add(built);
            calls.add(CodeBlock.of(
                    "$N($N,$W$L)",
                    built,
                    methods.instance(),
                    group.stream().map(methods::parameter).collect(CodeBlock.joining(",$W"))));
        }
        pending.clear();
        return calls;
    }
}
