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

/** Emits what struct fields whose default is a struct need: the default itself, and the question whether a value is it. */
final class DefaultStructEmitter {

    private final MessageModel message;
    private final DefaultStructs defaults = new DefaultStructs(List.of());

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
        List<MethodSpec> methods = new ArrayList<>(defaults.keepers(accessors::defaultArgument, accessors.factories()));
        defaults.all().forEach(struct -> methods.add(isDefault(struct, names, accessors)));
        return methods;
    }

    private MethodSpec isDefault(StructModel struct, MethodNames names, Accessors accessors) {
        String parameter = names.variable(struct);
        List<CodeBlock> conditions = new ArrayList<>();
        conditions.add(CodeBlock.of("$N != null", parameter));
        Instances.isExact(struct, parameter).ifPresent(conditions::add);
        for (FieldModel field : struct.fields()) {
            conditions.add(accessors.holdsDefault(parameter, field));
        }
        if (struct.keepsTaggedFields()) {
            conditions.add(CodeBlock.of("$L.isEmpty()", Accessors.taggedFields(struct, parameter)));
        }
        MethodBody body = new MethodBody(new MethodBody.VersionTakers(), List.of(), struct, SplitMethod.Result.NONE);
        returnAll(body.isSplit() ? parts(conditions, body) : conditions, body);
        TypeName type = NullableTypes.likeOneOf(valuesOf(struct), struct.className());
        return body.toMethod(MethodNames.isDefault(struct), TypeName.BOOLEAN, type, parameter);
    }

    /** Moves the conditions into parts. One expression with all of them can overflow the stack of javac. */
    private static List<CodeBlock> parts(List<CodeBlock> conditions, MethodBody body) {
        List<CodeBlock> calls = new ArrayList<>();
        for (List<CodeBlock> group : SplitMethod.partition(conditions)) {
            calls.add(body.part(TypeName.BOOLEAN, () -> returnAll(group, body)));
        }
        return calls;
    }

    private static void returnAll(List<CodeBlock> conditions, MethodBody body) {
        body.statement("return $L", CodeBlock.join(conditions, "\n&& "));
    }

    /** The fields that hold one of the struct. */
    private List<FieldModel> valuesOf(StructModel struct) {
        return message.structs().stream()
                .flatMap(owner -> owner.fields().stream())
                .filter(field -> !field.isArray() && struct.equals(field.struct()))
                .toList();
    }
}
