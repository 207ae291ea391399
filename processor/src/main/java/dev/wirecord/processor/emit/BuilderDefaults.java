package dev.wirecord.processor.emit;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import dev.wirecord.processor.conversion.CodeScope;
import dev.wirecord.processor.conversion.UserConversion;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Emits the Java values that a builder uses for components that are not set. */
final class BuilderDefaults {

    private final DefaultStructs structs;
    private final Factories factories;
    private final HelperMethods helpers;

    /** Creates an emitter whose methods avoid each other's names, and those of the components, which the setters have. */
    BuilderDefaults(StructModel struct) {
        List<String> reserved = new ArrayList<>(struct.components());
        structs = new DefaultStructs(reserved);
        struct.fields().forEach(structs::add);
        structs.names().forEach(reserved::add);
        factories = Factories.ofDefaults(structs.all(), reserved);
        factories.names().forEach(reserved::add);
        helpers = new HelperMethods(reserved);
    }

    /** Returns whether creating the default can fail, so that it must wait until the builder knows that it is needed. */
    static boolean isLazy(FieldModel field) {
        if (!field.isConverted()) {
            return Defaults.isStruct(field);
        }
        return !field.isJavaNullByDefault()
                && (field.conversion() instanceof UserConversion
                        || whyNoDefault(field).isPresent());
    }

    static Optional<String> whyNoDefault(FieldModel field) {
        return field.conversion().whyNoDefault(field.schema().defaultText());
    }

    CodeBlock value(FieldModel field) {
        return field.isConverted() && isLazy(field) ? method(field) : expression(field);
    }

    private CodeBlock argument(StructModel owner, FieldModel lowered) {
        FieldModel field = owner.keepsInitializer(lowered) ? lowered : lowered.declared();
        return field.isConverted() && Instances.needsExactTypes(owner)
                ? method(field)
                : Defaults.argument(owner, field, value(field), ClassName.get(List.class));
    }

    private CodeBlock expression(FieldModel field) {
        return field.isJavaNullByDefault()
                ? CodeBlock.of("null")
                : field.conversion().defaultValue(field.schema(), structs.value(field), helpers);
    }

    private CodeBlock method(FieldModel field) {
        CodeBlock body = whyNoDefault(field)
                .map(reason -> CodeBlock.builder()
                        .addStatement(notSet(field, CodeBlock.of("new $T($S)", IllegalStateException.class, reason)))
                        .build())
                .orElseGet(() -> isLazy(field)
                        ? HelperMethods.guarded(
                                HelperMethods.returning(expression(field)), notSet(field, CodeBlock.of("e")))
                        : HelperMethods.returning(expression(field)));
        return CodeBlock.of(
                "$N()",
                helpers.add(MethodSpec.methodBuilder("initial" + MethodNames.capitalised(field.component()))
                        .returns(field.javaType())
                        .addCode(body)));
    }

    private static CodeBlock notSet(FieldModel field, CodeBlock cause) {
        return CodeBlock.of("throw $T.notSet($S,$W$L)", CodeScope.CONVERSIONS, field.component(), cause);
    }

    /** Returns the methods that the emitted values call. */
    List<MethodSpec> methods() {
        List<MethodSpec> methods = new ArrayList<>(structs.makers(this::argument, factories));
        methods.addAll(factories.methods());
        methods.addAll(helpers.all());
        return methods;
    }
}
