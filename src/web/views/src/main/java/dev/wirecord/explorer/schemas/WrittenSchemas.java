package dev.wirecord.explorer.schemas;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.explorer.facts.EntrySchemas;
import dev.wirecord.explorer.older.OlderKafka;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Serializes schemas as tab-separated lines: one per message, followed by one per field, indented by one space per
 * enclosing struct. {@link ReadSchemas} reads them.
 */
public final class WrittenSchemas {

    /** What stands before the text of a default, which may be empty. */
    static final String DEFAULT = "=";

    static final String IGNORABLE = "i";
    static final String MAP_KEY = "k";
    static final String ZERO_COPY = "z";

    private final StringBuilder text = new StringBuilder();

    private WrittenSchemas() {}

    /** The schemas of all messages of a registry. */
    public static String of(CodecRegistry registry) {
        WrittenSchemas written = new WrittenSchemas();
        for (CodecEntry entry : registry.entries()) {
            written.add(registry, entry);
        }
        return written.text.toString();
    }

    /** A script that gives the schemas of a registry, and those of older versions, to the explainer of a page. */
    public static String script(CodecRegistry registry) {
        return script(registry, OlderKafka.registry());
    }

    /** Returns the same script with {@code older} as the schemas of older versions. */
    public static String script(CodecRegistry registry, CodecRegistry older) {
        return "var wirecord = window.wirecord || {};\nwirecord.schemas = " + literal(of(registry))
                + ";\nwirecord.olderSchemas = " + literal(of(older)) + ";\n";
    }

    private static String literal(String text) {
        return "`" + text.replace("\\", "\\\\").replace("`", "\\`").replace("${", "\\${") + "`";
    }

    private void add(CodecRegistry registry, CodecEntry entry) {
        column(entry.toLine(""));
        if (entry.versions().isNone()) {
            column(retirement(registry, entry));
            text.append('\n');
            return;
        }
        MessageSchema schema = EntrySchemas.of(registry, entry);
        column(schema.about());
        column(String.join(",", schema.listeners()));
        column(schema.latestVersionUnstable() ? "1" : "");
        text.append('\n');
        fields(schema.body(), " ");
    }

    /** Returns why a message is retired. It has no schema, so the reason is in the error of its lookup. */
    private static String retirement(CodecRegistry registry, CodecEntry entry) {
        try {
            return EntrySchemas.of(registry, entry).about();
        } catch (UnsupportedVersionException e) {
            return e.retirementReason().orElse("");
        }
    }

    private void fields(StructSchema struct, String indent) {
        for (FieldSchema field : struct.fields()) {
            text.append(indent);
            field(field);
            text.append('\n');
            if (field.struct() != null) {
                fields(field.struct(), indent + " ");
            }
        }
    }

    private void field(FieldSchema field) {
        column(field.name());
        column(field.type().kafkaName());
        column(field.about());
        column(field.versions(), Versions.ALL);
        column(field.nullable(), Versions.NONE);
        column(field.hasTag() ? field.tag() + " " + field.tagged() : "");
        column(field.flexible(), null);
        column(field.defaultText() == null ? "" : DEFAULT + field.defaultText());
        column((field.ignorable() ? IGNORABLE : "")
                + (field.mapKey() ? MAP_KEY : "")
                + (field.zeroCopy() ? ZERO_COPY : ""));
        column(
                field.entityType() == EntityType.UNKNOWN
                        ? ""
                        : field.entityType().kafkaName());
        column(field.struct() == null ? null : field.struct().versions(), Versions.ALL);
    }

    private void column(@Nullable Versions versions, @Nullable Versions usual) {
        column(versions == null || versions.equals(usual) ? "" : versions.toString());
    }

    private void column(String value) {
        text.append(value.replace("\\", "\\\\")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                        .replace("\t", "\\t"))
                .append('\t');
    }
}
