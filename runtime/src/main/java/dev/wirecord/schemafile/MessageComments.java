package dev.wirecord.schemafile;

import java.util.ArrayList;
import java.util.List;

/**
 * The comments in a schema that stand among the attributes of the message: by Kafka's habit they tell what changed in
 * which version. Comments above the message are licences, those within fields are about the schema's text.
 */
public final class MessageComments {

    private final String schema;
    private final List<String> lines = new ArrayList<>();
    private int depth;

    private MessageComments(String schema) {
        this.schema = schema;
    }

    /** The comments as paragraphs, separated by empty lines. */
    public static String of(String schema) {
        MessageComments comments = new MessageComments(schema);
        int at = 0;
        while (at < schema.length()) {
            at = comments.next(at);
        }
        return String.join("\n", comments.lines).strip();
    }

    /** Reads a text, a comment or a character, and returns where it ends. */
    private int next(int at) {
        char c = schema.charAt(at);
        if (c == '"') {
            return endOfText(at);
        }
        if (schema.startsWith("//", at)) {
            int end = endOfLine(at);
            if (depth == 1 && beginsLine(at)) {
                lines.add(schema.substring(at + 2, end).strip());
            }
            return end;
        }
        if (schema.startsWith("/*", at)) {
            int end = schema.indexOf("*/", at + 2);
            return end < 0 ? schema.length() : end + 2;
        }
        depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
        return at + 1;
    }

    private int endOfText(int start) {
        int at = start + 1;
        while (at < schema.length() && schema.charAt(at) != '"') {
            at += schema.charAt(at) == '\\' ? 2 : 1;
        }
        return at + 1;
    }

    private int endOfLine(int start) {
        int at = start;
        while (at < schema.length() && schema.charAt(at) != '\n' && schema.charAt(at) != '\r') {
            at++;
        }
        return at;
    }

    private boolean beginsLine(int start) {
        int at = start - 1;
        while (at >= 0 && (schema.charAt(at) == ' ' || schema.charAt(at) == '\t')) {
            at--;
        }
        return at < 0 || schema.charAt(at) == '\n' || schema.charAt(at) == '\r';
    }
}
