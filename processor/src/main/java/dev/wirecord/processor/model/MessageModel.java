package dev.wirecord.processor.model;

import com.palantir.javapoet.ClassName;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * A message, and the record that carries it.
 *
 * @param schema the message
 * @param body its fields
 * @param stableVersions its versions without the draft
 */
public record MessageModel(MessageSchema schema, StructModel body, Versions stableVersions) {

    /** The class that reads and writes the message. */
    public ClassName codecName() {
        return body.generatedName("Codec");
    }

    /** Returns the model with another {@code about} text for the message. */
    public MessageModel withAbout(String about) {
        return new MessageModel(
                new MessageSchema(
                        schema.name(),
                        schema.type(),
                        schema.apiKey(),
                        schema.versions(),
                        schema.flexible(),
                        schema.listeners(),
                        schema.latestVersionUnstable(),
                        schema.body(),
                        about),
                body,
                stableVersions);
    }

    /** Whether the message has no version left: its API is known, and nothing reads or writes it. */
    public boolean isRetired() {
        return schema.versions().isNone();
    }

    /** Every struct of the message once, each behind those it contains; the body is the last. */
    public List<StructModel> structs() {
        return structs(StructModel::fields);
    }

    private List<StructModel> structs(Function<StructModel, List<FieldModel>> fields) {
        Set<StructModel> structs = new LinkedHashSet<>();
        collect(body, fields, structs);
        return new ArrayList<>(structs);
    }

    /** Returns the {@link #structs()} and, in the same order, those that only retired fields have. */
    public List<StructModel> schemaStructs() {
        return structs(StructModel::schemaFields);
    }

    private static void collect(
            StructModel struct, Function<StructModel, List<FieldModel>> fields, Set<StructModel> into) {
        for (FieldModel field : fields.apply(struct)) {
            if (field.struct() != null) {
                collect(field.struct(), fields, into);
            }
        }
        into.add(struct);
    }
}
