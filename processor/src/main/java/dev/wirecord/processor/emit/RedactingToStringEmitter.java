package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeSpec;
import dev.wirecord.conversation.Secrets;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;

/** Gives the imported record of a config a {@code toString} that hides the values that recordings hide. */
final class RedactingToStringEmitter {

    private static final String MASK = "***";

    private RedactingToStringEmitter() {}

    static void add(TypeSpec.Builder record, StructModel struct, MessageSchema message) {
        // The keys of metadata and coordinator records are not API keys.
        boolean isApi = message.type() == MessageType.REQUEST || message.type() == MessageType.RESPONSE;
        if (!isApi
                || !Secrets.carriesConfigs(message.apiKey())
                || struct.fields().stream()
                        .allMatch(field -> conditions(struct, field).isEmpty())) {
            return;
        }
        // The format is that of a record's implicit method.
        CodeBlock.Builder text = CodeBlock.builder();
        String before = struct.className().simpleName() + "[";
        for (String component : struct.components()) {
            text.add(
                    "$S + $L\n+ ",
                    before + component + "=",
                    value(component, conditions(struct, struct.field(component))));
            before = ", ";
        }
        record.addMethod(MethodSpec.methodBuilder("toString")
                .addJavadoc("Returns the components, with {@code $L} in place of a secret config value.\n", MASK)
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .returns(String.class)
                .addStatement("return $L$S", text.build(), "]")
                .build());
    }

    private static CodeBlock value(String component, List<CodeBlock> conditions) {
        return conditions.isEmpty()
                ? CodeBlock.of("$N", component)
                : CodeBlock.of(
                        "($1N != null && ($2L) ? $3S : $1N)", component, CodeBlock.join(conditions, " || "), MASK);
    }

    /** Returns the conditions of which any makes a field secret; none if it never is. */
    private static List<CodeBlock> conditions(StructModel struct, @Nullable FieldModel field) {
        List<CodeBlock> conditions = new ArrayList<>();
        boolean isValue = field != null && is(field, "Value", ScalarType.STRING);
        if (isValue) {
            for (String name : List.of("Name", "Key")) {
                component(struct, name, ScalarType.STRING)
                        .ifPresent(key -> conditions.add(CodeBlock.of("$T.isSecretConfig($N)", Secrets.class, key)));
            }
        }
        // The synonyms of a sensitive config have no flag of their own.
        if (isValue || (field != null && field.struct() != null)) {
            component(struct, "IsSensitive", ScalarType.BOOL)
                    .ifPresent(flag -> conditions.add(CodeBlock.of("$N", flag)));
        }
        return conditions;
    }

    private static Optional<String> component(StructModel struct, String name, ScalarType type) {
        return struct.fields().stream()
                .filter(field -> is(field, name, type))
                .map(FieldModel::component)
                .findFirst();
    }

    private static boolean is(FieldModel field, String name, ScalarType type) {
        return field.schema().name().equals(name) && field.schema().type() == type;
    }
}
