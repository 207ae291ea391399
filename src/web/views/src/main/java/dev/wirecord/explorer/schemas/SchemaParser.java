package dev.wirecord.explorer.schemas;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldSchemaBuilder;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the lines of one message. */
final class SchemaParser {

    private static final String ARRAY = "[]";
    private static final Map<String, ScalarType> SCALARS = new HashMap<>();
    private static final Map<String, EntityType> ENTITIES = new HashMap<>();

    static {
        for (ScalarType type : ScalarType.values()) {
            SCALARS.put(type.kafkaName(), type);
        }
        for (EntityType type : EntityType.values()) {
            ENTITIES.put(type.kafkaName(), type);
        }
    }

    private final CodecEntry entry;
    private final String about;
    private final List<String> listeners;
    private final boolean latestVersionUnstable;
    private final String fields;

    // Only while the fields are read.
    private String[] lines = {};
    private int next;

    /** Reads the first line; the fields are read when they are asked for. */
    SchemaParser(String text) {
        int end = text.indexOf('\n');
        Columns columns = new Columns(text.substring(0, end), 0);
        this.entry = CodecEntry.parse("", columns.text());
        this.about = columns.text();
        String served = columns.text();
        this.listeners = served.isEmpty() ? List.of() : List.of(served.split(","));
        this.latestVersionUnstable = !columns.text().isEmpty();
        this.fields = text.substring(end + 1);
    }

    /** The columns of a line, one after the other. */
    private static final class Columns {
        private final String line;
        private int at;

        Columns(String line, int at) {
            this.line = line;
            this.at = at;
        }

        String text() {
            int end = line.indexOf('\t', at);
            if (end < 0) {
                return "";
            }
            String value = line.substring(at, end);
            at = end + 1;
            return value.indexOf('\\') < 0 ? value : unescaped(value);
        }

        private static String unescaped(String value) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < value.length(); i++) {
                char c = value.charAt(i);
                char next = c == '\\' ? value.charAt(++i) : 0;
                text.append(next == 0 ? c : next == 'n' ? '\n' : next == 'r' ? '\r' : next == 't' ? '\t' : next);
            }
            return text.toString();
        }

        Versions versions(Versions usual) {
            String range = text();
            return range.isEmpty() ? usual : Versions.parse(range);
        }
    }

    CodecEntry entry() {
        return entry;
    }

    String about() {
        return about;
    }

    /** Parses the fields. */
    MessageSchema schema() {
        lines = fields.split("\n");
        next = 0;
        StructSchema body = new StructSchema(entry.name(), Versions.ALL, fields(1));
        return new MessageSchema(
                entry.name(),
                entry.type(),
                entry.apiKey(),
                entry.versions(),
                entry.flexible(),
                listeners,
                latestVersionUnstable,
                body,
                about);
    }

    private List<FieldSchema> fields(int depth) {
        List<FieldSchema> fields = new ArrayList<>();
        while (next < lines.length && isAt(depth, lines[next])) {
            fields.add(field(new Columns(lines[next++], depth), depth));
        }
        return fields;
    }

    private static boolean isAt(int depth, String line) {
        return line.length() > depth && line.charAt(depth - 1) == ' ' && line.charAt(depth) != ' ';
    }

    private FieldSchema field(Columns columns, int depth) {
        String name = columns.text();
        String type = columns.text();
        String about = columns.text();
        Versions versions = columns.versions(Versions.ALL);
        Versions nullable = columns.versions(Versions.NONE);
        String tag = columns.text();
        String flexible = columns.text();
        String defaultText = columns.text();
        String flags = columns.text();
        String entity = columns.text();
        FieldType element = type(type.replace(ARRAY, ""), columns.versions(Versions.ALL), depth);
        FieldSchemaBuilder field = FieldSchema.of(name, type.startsWith(ARRAY) ? new ArrayType(element) : element)
                .versions(versions)
                .nullable(nullable)
                .ignorable(flags.contains(WrittenSchemas.IGNORABLE))
                .mapKey(flags.contains(WrittenSchemas.MAP_KEY))
                .zeroCopy(flags.contains(WrittenSchemas.ZERO_COPY))
                .entityType(ENTITIES.getOrDefault(entity, EntityType.UNKNOWN))
                .about(about);
        if (!tag.isEmpty()) {
            int space = tag.indexOf(' ');
            field.tagged(Integer.parseInt(tag.substring(0, space)), tag.substring(space + 1));
        }
        if (!flexible.isEmpty()) {
            field.flexible(flexible);
        }
        if (!defaultText.isEmpty()) {
            field.defaultText(defaultText.substring(WrittenSchemas.DEFAULT.length()));
        }
        return field.build();
    }

    private FieldType type(String name, Versions versions, int depth) {
        ScalarType scalar = SCALARS.get(name);
        return scalar == null ? new StructSchema(name, versions, fields(depth + 1)) : scalar;
    }
}
