package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.wirecord.annotation.WirecordGenerated;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a method of a wide struct into parts that HotSpot can compile. The parts are methods of an anonymous class,
 * which captures the method's parameters and has its local variables as fields. Statements therefore read the same
 * whether or not a method is split.
 */
final class SplitMethod {

    /** What a part returns. */
    enum Result {
        NONE,
        /** The write position {@code at}, which the part also takes. */
        POSITION,
        /** The next candidate version. The method returns it at once if it differs from {@code version}. */
        CANDIDATE
    }

    // Keeps a part far below the 8,000 bytes above which HotSpot only interprets, and within C1's virtual registers.
    private static final int PART_SIZE = 25;

    private final Result result;
    private final List<FieldSpec> fields = new ArrayList<>();
    private final List<MethodSpec> parts = new ArrayList<>();

    SplitMethod(Result result) {
        this.result = result;
    }

    /** Divides {@code items} into consecutive groups, one for each part. */
    static <T> List<List<T>> partition(List<T> items) {
        List<List<T>> groups = new ArrayList<>();
        for (int from = 0; from < items.size(); from += PART_SIZE) {
            groups.add(items.subList(from, Math.min(items.size(), from + PART_SIZE)));
        }
        return groups;
    }

    void addField(TypeName type, String name) {
        fields.add(FieldSpec.builder(type, name).build());
    }

    /** Adds a part whose parameters are the named {@code int} variables, and returns its call. */
    CodeBlock addPart(TypeName returns, CodeBlock code, String... variables) {
        MethodSpec part = method("part" + (parts.size() + 1), returns, code, variables);
        parts.add(part);
        return CodeBlock.of("$N($L)", part, String.join(", ", variables));
    }

    /** Adds a part, and returns the statements that have the same effect as {@code code}. */
    CodeBlock extract(CodeBlock code) {
        CodeBlock.Builder call = CodeBlock.builder();
        switch (result) {
            case NONE -> call.addStatement("$L", addPart(TypeName.VOID, code));
            case POSITION -> call.addStatement("at = $L", addPart(TypeName.INT, returning(code, "at"), "at"));
            case CANDIDATE -> {
                String next = "candidate" + (parts.size() + 1);
                call.addStatement("int $N = $L", next, addPart(TypeName.INT, returning(code, "version")))
                        .add(NestedStructs.rejectIf(CodeBlock.of("$N != version", next), next));
            }
        }
        return call.build();
    }

    private static CodeBlock returning(CodeBlock code, String variable) {
        return code.toBuilder().addStatement("return $N", variable).build();
    }

    /** Returns an expression that runs {@code code} in an instance of the anonymous class. */
    CodeBlock run(TypeName returns, CodeBlock code) {
        String[] variables = result == Result.POSITION ? new String[] {"at"} : new String[0];
        TypeSpec.Builder type = TypeSpec.anonymousClassBuilder("").addFields(fields);
        type.addMethod(method("run", returns, code, variables)).addMethods(parts);
        return CodeBlock.of("$L.run($L)", type.build(), String.join(", ", variables));
    }

    private static MethodSpec method(String name, TypeName returns, CodeBlock code, String... variables) {
        // An anonymous class cannot be annotated, so its methods are.
        MethodSpec.Builder method = MethodSpec.methodBuilder(name)
                .addAnnotation(WirecordGenerated.class)
                .returns(returns);
        for (String variable : variables) {
            method.addParameter(TypeName.INT, variable);
        }
        return method.addCode(code).build();
    }
}
