package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import dev.wirecord.processor.model.ClassAccess;
import dev.wirecord.processor.model.RecordAccess;
import dev.wirecord.processor.model.StructModel;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Emits the code that depends on a struct's {@link StructModel#access() access}: reading its values, and creating it. */
final class Instances {

    private Instances() {}

    /** Returns the expression that reads a component of the instance in a variable. */
    static CodeBlock read(StructModel struct, String variable, String component) {
        if (!(struct.access() instanceof ClassAccess access)) {
            return CodeBlock.of("$N.$N()", variable, component);
        }
        return access.getters().containsKey(component)
                ? ClassMethods.read(access, variable, component)
                : CodeBlock.of("$N($N)", ClassMethods.accessorName(component), variable);
    }

    /** Returns the expression that creates an instance, given the arguments in the order of the components. */
    static CodeBlock create(StructModel struct, CodeBlock arguments, Factories factories) {
        if (struct.access() instanceof ClassAccess) {
            return CodeBlock.of("$N($L)", factories.factoryName(struct), arguments);
        }
        return struct.isSealedEvent() ? arguments : CodeBlock.of("new $T($L)", struct.className(), arguments);
    }

    /** Returns the methods that {@link #read} calls for these structs. */
    static List<MethodSpec> accessors(Collection<StructModel> structs) {
        return classes(structs).flatMap(methods -> methods.accessors().stream()).toList();
    }

    private static Stream<ClassMethods> classes(Collection<StructModel> structs) {
        return structs.stream()
                .flatMap(struct -> struct.access() instanceof ClassAccess access
                        ? Stream.of(new ClassMethods(struct, access))
                        : Stream.empty());
    }

    /** Returns the condition that an instance has no more state than the struct's fields; empty if that always holds. */
    static Optional<CodeBlock> isExact(StructModel struct, String variable) {
        return canBeSubclass(struct)
                ? Optional.of(CodeBlock.of("$N.getClass() == $T.class", variable, struct.className()))
                : Optional.empty();
    }

    /** Returns the statements that reject an instance whose state could not be restored from the struct's fields. */
    static CodeBlock requireExact(StructModel struct, String variable) {
        CodeBlock.Builder code = CodeBlock.builder();
        if (canBeSubclass(struct)) {
            code.beginControlFlow("if ($N.getClass() != $T.class)", variable, struct.className())
                    .addStatement(
                            "throw $T.subclass($S, $T.class, $N)",
                            ClassMethods.CLASS_VALUES,
                            struct.schema().name(),
                            struct.className(),
                            variable)
                    .endControlFlow();
        }
        classes(List.of(struct)).forEach(methods -> code.add(methods.requireFillable(variable)));
        return code.build();
    }

    private static boolean canBeSubclass(StructModel struct) {
        return struct.access() instanceof ClassAccess access && !access.isFinal();
    }

    /** Returns whether an instance can be shared, as far as that does not depend on its components. */
    static boolean isImmutable(StructModel struct) {
        return struct.access() instanceof RecordAccess;
    }

    /** Returns whether the arguments of {@link #create} need exactly the components' types. */
    static boolean needsExactTypes(StructModel struct) {
        return struct.access() instanceof RecordAccess record && record.overloaded();
    }
}
