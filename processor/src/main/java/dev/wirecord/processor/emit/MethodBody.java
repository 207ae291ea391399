package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.model.StructModel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import javax.lang.model.element.Modifier;

/** A method of a codec while it is written. It takes the version only if something in it depends on the version. */
final class MethodBody {

    /** The methods of one codec that take the version. */
    static final class VersionTakers {

        private final Set<String> names = new HashSet<>();

        boolean contains(String method) {
            return names.contains(method);
        }
    }

    private final VersionTakers takers;
    private final List<Integer> versions;
    private final SplitMethod split;
    private CodeBlock.Builder code = CodeBlock.builder();
    private boolean usesVersion;
    private int size;

    /**
     * Begins a body.
     *
     * @param takers the methods written so far that take the version
     * @param versions the versions in which the method is called
     */
    MethodBody(VersionTakers takers, List<Integer> versions) {
        this.takers = takers;
        this.versions = versions;
        this.split = null;
    }

    /** Begins a body that handles each field of {@code struct}, and that is split into parts if the struct is wide. */
    MethodBody(VersionTakers takers, List<Integer> versions, StructModel struct, SplitMethod.Result result) {
        this.takers = takers;
        this.versions = versions;
        this.split = struct.isWide() ? new SplitMethod(result) : null;
    }

    boolean isSplit() {
        return split != null;
    }

    /** Declares a variable that all parts can use, and returns the left side of its first assignment. */
    CodeBlock variable(TypeName type, String name) {
        if (!isSplit()) {
            return CodeBlock.of("$T $N", type, name);
        }
        split.addField(type, name);
        return CodeBlock.of("$N", name);
    }

    /** Declares a {@link #variable} without a value. */
    void declare(TypeName type, String name) {
        CodeBlock variable = variable(type, name);
        if (!isSplit()) {
            statement("$L", variable);
        }
    }

    /** Emits the statements for each item. A split body moves them into parts. */
    <T> void forEach(List<T> items, Consumer<T> emit) {
        forEach(items, emit, () -> {});
    }

    /** Emits the statements for each item. A split body moves them into parts, and ends each with {@code flush}. */
    <T> void forEach(List<T> items, Consumer<T> emit, Runnable flush) {
        if (!isSplit()) {
            items.forEach(emit);
            return;
        }
        for (List<T> group : SplitMethod.partition(items)) {
            CodeBlock part = capture(() -> {
                group.forEach(emit);
                flush.run();
            });
            if (!part.isEmpty()) {
                add(split.extract(part));
            }
        }
    }

    /** Emits one part of a split body, which takes the named {@code int} variables, and returns its call. */
    CodeBlock part(TypeName returns, Runnable emit, String... variables) {
        return split.addPart(returns, capture(emit), variables);
    }

    /** Returns an expression, or in a split body the call of a part that evaluates it. */
    CodeBlock evaluate(TypeName type, CodeBlock expression) {
        return isSplit() ? part(type, () -> statement("return $L", expression)) : expression;
    }

    private CodeBlock capture(Runnable emit) {
        CodeBlock.Builder outer = code;
        code = CodeBlock.builder();
        emit.run();
        CodeBlock captured = code.build();
        code = outer;
        return captured;
    }

    void statement(String format, Object... args) {
        code.addStatement(format, args);
        size++;
    }

    void add(CodeBlock block) {
        code.add(block);
        size += block.isEmpty() ? 0 : 1;
    }

    /** Returns a number that grows whenever a statement is added. */
    int size() {
        return size;
    }

    void begin(String format, Object... args) {
        code.beginControlFlow(format, args);
    }

    void next(String format, Object... args) {
        code.nextControlFlow(format, args);
    }

    void end() {
        code.endControlFlow();
    }

    /** Code that may differ between the method's versions. */
    VersionBranch branch(IntFunction<CodeBlock> perVersion) {
        VersionBranch branch = VersionBranch.of(versions, perVersion);
        usesVersion |= !branch.isUniform();
        return branch;
    }

    /** Returns the version parameter, which the method then takes. */
    String version() {
        usesVersion = true;
        return "version";
    }

    /** A call of another method of the codec, with the version behind the arguments where it wants one. */
    CodeBlock call(String method, Object... arguments) {
        CodeBlock.Builder call = CodeBlock.builder().add("$L(", method);
        for (int i = 0; i < arguments.length; i++) {
            call.add(i == 0 ? "$L" : ", $L", arguments[i]);
        }
        if (takers.contains(method)) {
            usesVersion = true;
            call.add(", version");
        }
        return call.add(")").build();
    }

    /** Ends the method; parameters are those before the version. */
    MethodSpec toMethod(String name, TypeName returns, Object... typesAndNames) {
        MethodSpec.Builder method = MethodSpec.methodBuilder(name)
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                .returns(returns);
        for (int i = 0; i < typesAndNames.length; i += 2) {
            method.addParameter((TypeName) typesAndNames[i], (String) typesAndNames[i + 1]);
        }
        if (usesVersion) {
            takers.names.add(name);
            method.addParameter(TypeName.INT, "version");
        }
        if (isSplit()) {
            method.addCode(returns.equals(TypeName.VOID) ? "$L;\n" : "return $L;\n", toExpression(returns));
        } else {
            method.addCode(code.build());
        }
        return method.build();
    }

    /** Ends a split body, and returns the expression that runs it. */
    CodeBlock toExpression(TypeName returns) {
        return split.run(returns, code.build());
    }
}
