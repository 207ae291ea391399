package dev.wirecord.processor.emit;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.MessageModel;
import dev.wirecord.processor.model.StructModel;
import java.util.ArrayList;
import java.util.List;
import javax.lang.model.element.Modifier;

/** Emits what struct fields whose default is a struct need: the default itself, and the question whether a value is it. */
final class DefaultStructEmitter {

    private final MessageModel message;
    private final DefaultStructs defaults = new DefaultStructs();

    DefaultStructEmitter(MessageModel message) {
        this.message = message;
        for (StructModel struct : message.structs()) {
            struct.fields().stream().filter(field -> isOmitted(field, message)).forEach(defaults::add);
        }
    }

    /** Whether the field can be missing on the wire, so that its default matters. */
    private static boolean isOmitted(FieldModel field, MessageModel message) {
        return field.schema().hasTag()
                || !field.schema().versions().contains(message.schema().versions());
    }

    List<FieldSpec> fields() {
        return defaults.kept();
    }

    List<MethodSpec> methods(MethodNames names, Accessors accessors) {
        List<MethodSpec> methods = new ArrayList<>(defaults.keepers(accessors::defaultArgument));
        defaults.all().forEach(struct -> methods.add(isDefault(struct, names, accessors)));
        return methods;
    }

    private MethodSpec isDefault(StructModel struct, MethodNames names, Accessors accessors) {
        String parameter = names.variable(struct);
        List<CodeBlock> conditions = new ArrayList<>();
        conditions.add(CodeBlock.of("$N != null", parameter));
        for (FieldModel field : struct.fields()) {
            conditions.add(accessors.isDefault(field, Accessors.javaValue(parameter, field)));
        }
        if (struct.keepsTaggedFields()) {
            conditions.add(CodeBlock.of(
                    "$T.EMPTY.equals($N.$N())", RuntimeNames.TAGGED_FIELDS, parameter, struct.taggedFields()));
        }
        return MethodSpec.methodBuilder(MethodNames.isDefault(struct))
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                .returns(TypeName.BOOLEAN)
                .addParameter(NullableTypes.likeOneOf(valuesOf(struct), struct.className()), parameter)
                .addStatement("return $L", CodeBlock.join(conditions, "\n&& "))
                .build();
    }

    /** The fields that hold one of the struct. */
    private List<FieldModel> valuesOf(StructModel struct) {
        return message.structs().stream()
                .flatMap(owner -> owner.fields().stream())
                .filter(field -> !field.isArray() && struct.equals(field.struct()))
                .toList();
    }
}
