package dev.wirecord.explorer.command.option;

import dev.wirecord.explain.FieldPaths;
import dev.wirecord.explorer.command.terminal.Terminal;
import dev.wirecord.explorer.command.terminal.TextTable;
import dev.wirecord.explorer.facts.Enumerations;
import dev.wirecord.logical.About;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import java.util.stream.Collectors;
import picocli.CommandLine.Help.Ansi;

/** What the fields of a message are for: a line for each, by the names that they have in JSON. */
final class FieldNotes {

    private final MessageSchema message;
    private final int version;
    private final TextTable table = new TextTable("FIELD", "TYPE", "");

    private FieldNotes(MessageSchema message, int version) {
        this.message = message;
        this.version = version;
    }

    static String of(MessageSchema message, int version) {
        FieldNotes notes = new FieldNotes(message, version);
        notes.add(message.body(), "");
        return notes.table.isEmpty() ? "" : notes.table.render(Ansi.OFF, Terminal.errorWidth());
    }

    private void add(StructSchema struct, String path) {
        for (FieldSchema field : struct.fields()) {
            if (field.isPresent(version)) {
                String name = path + FieldPaths.component(field.name());
                table.add(name, type(field), note(field));
                if (field.struct() != null) {
                    add(field.struct(), name + (field.type() instanceof ArrayType ? "[]." : "."));
                }
            }
        }
    }

    private String type(FieldSchema field) {
        String type = field.struct() == null
                ? field.type().kafkaName()
                : field.type() instanceof ArrayType ? "list" : "object";
        return type + (field.isNullable(version) ? " or null" : "");
    }

    /** What the schema says, and the names that may stand for a number; those of all errors would be too many. */
    private String note(FieldSchema field) {
        String names = Enumerations.of(message.name(), field)
                .filter(numbers -> !numbers.fields().isEmpty() && !FieldHints.isEnum(field))
                .map(numbers -> numbers.names().values().stream().collect(Collectors.joining(", ", " By name: ", ".")))
                .orElse("");
        return (About.describe(field) + names).strip();
    }
}
