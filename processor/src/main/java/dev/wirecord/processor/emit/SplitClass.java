package dev.wirecord.processor.emit;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterSpec;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.processor.model.MessageModel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;

/** Moves the code of a large message into nested classes of its codec, each of which has its own constant pool. */
final class SplitClass {

    private static final int METHODS_PER_CLASS = 32;

    private final ClassName codec;
    private final boolean isNeeded;
    private final List<TypeSpec.Builder> classes = new ArrayList<>();
    private int count;

    SplitClass(MessageModel message) {
        int entries = message.schemaStructs().stream()
                .mapToInt(struct -> 1 + struct.schemaFields().size())
                .sum();
        this.codec = message.codecName();
        this.isNeeded = entries > SizeThresholds.maxUnsplitEntries;
    }

    boolean isNeeded() {
        return isNeeded;
    }

    /**
     * Returns the methods, of which the static ones only delegate if the message is large. They stay in the codec, so that
     * their callers need no change, and the runtime finds their names in stack traces.
     */
    List<MethodSpec> delegate(List<MethodSpec> methods) {
        return methods.stream()
                .map(method -> isNeeded && method.modifiers().contains(Modifier.STATIC) ? delegate(method) : method)
                .toList();
    }

    private MethodSpec delegate(MethodSpec method) {
        return MethodSpec.methodBuilder(method.name())
                .addModifiers(method.modifiers())
                .returns(method.returnType())
                .addParameters(method.parameters())
                .addStatement(method.returnType().equals(TypeName.VOID) ? "$L" : "return $L", move(method))
                .build();
    }

    /** Adds a static method to a nested class, and returns its call with variables that are named like its parameters. */
    CodeBlock move(MethodSpec method) {
        int index = count / METHODS_PER_CLASS;
        ClassName owner = codec.nestedClass(codec.simpleName() + "Part" + (index + 1));
        if (index == classes.size()) {
            classes.add(TypeSpec.classBuilder(owner)
                    .addAnnotation(WirecordGenerated.class)
                    .addModifiers(Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL));
        }
        // Under its own name, it would shadow the codec's method. setName resets the return type.
        String name = "method" + (count++ % METHODS_PER_CLASS + 1);
        classes.get(index)
                .addMethod(method.toBuilder()
                        .setName(name)
                        .returns(method.returnType())
                        .build());
        return CodeBlock.of(
                "$T.$N($L)",
                owner,
                name,
                method.parameters().stream().map(ParameterSpec::name).collect(Collectors.joining(", ")));
    }

    /** Returns the nested classes with the methods that have been moved so far. */
    List<TypeSpec> classes() {
        return classes.stream().map(TypeSpec.Builder::build).toList();
    }
}
