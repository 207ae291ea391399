package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import dev.wirecord.processor.conversion.ArrayConversion;
import dev.wirecord.processor.conversion.Conversion;
import dev.wirecord.processor.conversion.ListConversion;
import dev.wirecord.processor.conversion.MapConversion;
import dev.wirecord.processor.conversion.OptionalConversion;
import dev.wirecord.processor.conversion.SealedConversion;
import dev.wirecord.processor.conversion.StructSetConversion;
import dev.wirecord.processor.conversion.UserConversion;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;

/**
 * Emits statements that visit the records inside a component and return false if one fails its check. They walk the Java
 * value, because converting a map or a set to its wire value would sort it.
 */
final class NestedStructs {

    /** The checks of structs. */
    interface Checks {

        /** Returns whether the struct has anything to check. */
        boolean isChecked(StructModel struct);

        /** Emits the condition that a record passes. */
        CodeBlock call(StructModel struct, CodeBlock value, MethodBody body);
    }

    private final Checks checks;
    private final Accessors accessors;
    private final MethodBody body;
    private int locals;

    NestedStructs(Checks checks, Accessors accessors, MethodBody body) {
        this.checks = checks;
        this.accessors = accessors;
        this.body = body;
    }

    static CodeBlock rejectIf(CodeBlock condition) {
        return CodeBlock.builder()
                .beginControlFlow("if ($L)", condition)
                .addStatement("return false")
                .endControlFlow()
                .build();
    }

    /** Emits the check that unknown tagged fields do not move to a lower version. */
    static CodeBlock checkTaggedFields(CodeBlock value, MethodBody body) {
        return rejectIf(CodeBlock.of("!$L.existIn($L)", value, body.version()));
    }

    /** Emits the check of a field whose struct {@linkplain Checks#isChecked is checked}. */
    CodeBlock check(FieldModel field, CodeBlock value) {
        if (field.javaNullable().isNone()) {
            return check(field.conversion(), field.struct(), field.isArray(), value);
        }
        String local = local("field");
        return CodeBlock.builder()
                .addStatement("var $N = $L", local, value)
                .beginControlFlow("if ($N != null)", local)
                .add(check(field.conversion(), field.struct(), field.isArray(), CodeBlock.of("$N", local)))
                .endControlFlow()
                .build();
    }

    private CodeBlock check(Conversion conversion, StructModel struct, boolean isArray, CodeBlock value) {
        if (conversion instanceof UserConversion user) {
            String local = local("inner");
            return CodeBlock.builder()
                    .addStatement("var $N = $L", local, accessors.unwrap(user, value))
                    .add(check(user.inner(), struct, isArray, CodeBlock.of("$N", local)))
                    .build();
        }
        if (conversion instanceof OptionalConversion optional) {
            return optional.isNullWhenEmpty()
                    ? check(optional.inner(), struct, isArray, value)
                    : CodeBlock.builder()
                            .beginControlFlow("if ($L.isPresent())", value)
                            .add(check(optional.inner(), struct, isArray, CodeBlock.of("$L.orElseThrow()", value)))
                            .endControlFlow()
                            .build();
        }
        if (conversion instanceof SealedConversion sealed) {
            return cases(sealed, struct, value);
        }
        if (!isArray) {
            return rejectIf(CodeBlock.of("!$L", checks.call(struct, value, body)));
        }
        String element = local("element");
        CodeBlock each = CodeBlock.of("$N", element);
        boolean isMap = conversion instanceof MapConversion;
        return CodeBlock.builder()
                .beginControlFlow("for (var $N : $L$L)", element, value, isMap ? ".values()" : "")
                .add(isMap ? check(struct.field("value"), each) : check(elementOf(conversion), struct, false, each))
                .endControlFlow()
                .build();
    }

    private static Conversion elementOf(Conversion collection) {
        if (collection instanceof StructSetConversion set) {
            return elementOf(set.list());
        }
        if (collection instanceof ListConversion list) {
            return list.element();
        }
        return collection instanceof ArrayConversion array ? array.element() : collection;
    }

    private CodeBlock cases(SealedConversion sealed, StructModel union, CodeBlock value) {
        String local = local("union");
        CodeBlock.Builder code = CodeBlock.builder().addStatement("var $N = $L", local, value);
        for (FieldModel field : union.fields()) {
            if (checks.isChecked(field.struct())) {
                String name = local("known");
                code.add(rejectIf(CodeBlock.of(
                        "$N instanceof $T $N && !$L",
                        local,
                        field.struct().className(),
                        name,
                        checks.call(field.struct(), CodeBlock.of("$N", name), body))));
            }
        }
        SealedConversion.Case fallback = sealed.fallback();
        if (fallback != null) {
            String name = local("unknown");
            code.beginControlFlow("if ($N instanceof $T $N)", local, fallback.type(), name)
                    .add(checkTaggedFields(CodeBlock.of("$N.$N()", name, fallback.component()), body))
                    .endControlFlow();
        }
        return code.build();
    }

    private String local(String role) {
        return role + ++locals;
    }
}
