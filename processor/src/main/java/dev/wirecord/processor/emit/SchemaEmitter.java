package dev.wirecord.processor.emit;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import dev.wirecord.processor.model.FieldModel;
import dev.wirecord.processor.model.MessageModel;
import dev.wirecord.processor.model.StructModel;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.Modifier;

/** Emits the method that makes a message's schema: its structs as local variables, the message last. */
final class SchemaEmitter {

    private SchemaEmitter() {}

    static MethodSpec emit(MessageModel message, SplitClass split) {
        MethodSpec.Builder method = MethodSpec.methodBuilder("createSchema")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PROTECTED)
                .returns(RuntimeNames.MESSAGE_SCHEMA);
        Map<StructModel, String> locals =
                split.isNeeded() ? addArray(message, split, method) : addVariables(message, method);
        return method.addStatement("return $L", message(message, locals)).build();
    }

    /** Creates each struct in a local variable, and returns their names. */
    private static Map<StructModel, String> addVariables(MessageModel message, MethodSpec.Builder method) {
        UniqueNames scope = new UniqueNames(List.of(), "Struct");
        Map<StructModel, String> locals = new HashMap<>();
        for (StructModel struct : message.schemaStructs()) {
            String name = scope.claim(MethodNames.uncapitalised(struct.schema().name()));
            locals.put(struct, name);
            method.addStatement("$T $N = $L", RuntimeNames.STRUCT_SCHEMA, name, struct(struct, locals));
        }
        return locals;
    }

    /** Creates each struct in its own method, and returns the array elements in which they are stored. */
    private static Map<StructModel, String> addArray(
            MessageModel message, SplitClass split, MethodSpec.Builder method) {
        List<StructModel> structs = message.schemaStructs();
        Map<StructModel, String> elements = new HashMap<>();
        method.addStatement("$1T[] structs = new $1T[$2L]", RuntimeNames.STRUCT_SCHEMA, structs.size());
        for (StructModel struct : structs) {
            String element = "structs[" + elements.size() + "]";
            elements.put(struct, element);
            method.addStatement(split.move(MethodSpec.methodBuilder("createStruct")
                    .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                    .addParameter(ArrayTypeName.of(RuntimeNames.STRUCT_SCHEMA), "structs")
                    .addStatement("$L = $L", element, struct(struct, elements))
                    .build()));
        }
        return elements;
    }

    private static CodeBlock message(MessageModel model, Map<StructModel, String> locals) {
        MessageSchema schema = model.schema();
        List<CodeBlock> listeners = schema.listeners().stream()
                .map(text -> CodeBlock.of("$S", text))
                .toList();
        return CodeBlock.builder()
                .add("schemaOf($T.of($L), ", List.class, CodeBlock.join(listeners, ", "))
                .add("$L, $N,\n", schema.latestVersionUnstable(), locals.get(model.body()))
                .add("$S)", LineSigns.hide(schema.about()))
                .build();
    }

    /** A range as an expression that is read as quickly as its text. */
    static CodeBlock versions(Versions versions) {
        if (versions.isNone()) {
            return CodeBlock.of("$T.NONE", RuntimeNames.VERSIONS);
        }
        return versions.isOpen()
                ? CodeBlock.of("$T.from($L)", RuntimeNames.VERSIONS, versions.lowest())
                : CodeBlock.of("$T.range($L, $L)", RuntimeNames.VERSIONS, versions.lowest(), versions.highest());
    }

    private static CodeBlock struct(StructModel struct, Map<StructModel, String> locals) {
        CodeBlock.Builder code = CodeBlock.builder()
                .add("$T.of(\n$S", RuntimeNames.STRUCT_SCHEMA, struct.schema().name());
        if (!struct.schema().versions().equals(Versions.ALL)) {
            code.add(",\n$S", struct.schema().versions());
        }
        for (FieldModel field : struct.schemaFields()) {
            code.add(",\n").add(field(field, locals));
        }
        return code.add(")").build();
    }

    private static CodeBlock field(FieldModel model, Map<StructModel, String> locals) {
        FieldSchema schema = model.schema();
        CodeBlock.Builder code = CodeBlock.builder()
                .add(
                        "$T.$L($S, $L)$>$>",
                        RuntimeNames.FIELD_SCHEMA,
                        model.isArray() ? "array" : "of",
                        schema.name(),
                        type(model, locals))
                .add(call("versions", !schema.versions().equals(Versions.ALL), schema.versions()))
                .add(call("nullable", !schema.nullable().isNone(), schema.nullable()))
                .add(call("flexible", schema.flexible() != null, schema.flexible()))
                .add(call("defaultText", schema.defaultText() != null, schema.defaultText()))
                .add(flag("ignorable", schema.ignorable()))
                .add(flag("mapKey", schema.mapKey()))
                .add(flag("zeroCopy", schema.zeroCopy()))
                .add(call("about", !schema.about().isEmpty(), schema.about()));
        if (schema.hasTag()) {
            code.add("\n.tagged($L, $S)", schema.tag(), schema.tagged());
        }
        if (schema.entityType() != EntityType.UNKNOWN) {
            code.add("\n.entityType($T.$L)", RuntimeNames.ENTITY_TYPE, schema.entityType());
        }
        return code.add("$<$<").build();
    }

    private static CodeBlock call(String method, boolean needed, Object text) {
        return needed ? CodeBlock.of("\n.$L($S)", method, LineSigns.hide(text)) : CodeBlock.of("");
    }

    private static CodeBlock flag(String method, boolean set) {
        return set ? CodeBlock.of("\n.$L()", method) : CodeBlock.of("");
    }

    /** The type of the field, or of its elements. */
    private static CodeBlock type(FieldModel field, Map<StructModel, String> locals) {
        return field.struct() != null
                ? CodeBlock.of("$N", locals.get(field.struct()))
                : CodeBlock.of("$T.$L", RuntimeNames.SCALAR_TYPE, field.scalar());
    }
}
