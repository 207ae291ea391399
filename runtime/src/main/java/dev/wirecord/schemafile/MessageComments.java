package dev.wirecord.schemafile;

import dev.wirecord.logical.MessageMarker;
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
    private boolean followsAbout;

    // The range of the first MessageMarker; empty if there is none.
    private int markerStart;
    private int markerEnd;
    private String marker = "";

    private MessageComments(String schema) {
        this.schema = schema;
    }

    /** Returns the message's {@code about}: the comments as paragraphs, followed by the markers of the message. */
    public static String of(String schema) {
        MessageComments comments = scan(schema);
        String text = String.join("\n", comments.lines).strip();
        return comments.markerEnd == 0 ? MessageMarker.about(text) : MessageMarker.about(text, comments.marker);
    }

    /** Returns the {@link MessageMarker} with all of its attributes, or an empty text if the schema has none. */
    public static String marker(String schema) {
        return scan(schema).marker;
    }

    /** Removes the {@link MessageMarker} from its field. Everything after it keeps its line and column, for errors. */
    public static String withoutMarker(String schema) {
        MessageComments comments = scan(schema);
        if (comments.markerEnd == 0) {
            return schema;
        }
        int end = comments.markerEnd + (schema.startsWith(" ", comments.markerEnd) ? 1 : 0);
        int quote = comments.markerStart - 1;
        return schema.substring(0, quote) + " ".repeat(end - comments.markerStart) + '"' + schema.substring(end);
    }

    private static MessageComments scan(String schema) {
        MessageComments comments = new MessageComments(schema);
        int at = 0;
        while (at < schema.length()) {
            at = comments.next(at);
        }
        return comments;
    }

    /** Reads a text, a comment or a character, and returns where it ends. */
    private int next(int at) {
        char c = schema.charAt(at);
        if (c == '"') {
            int end = endOfText(at);
            if (followsAbout && markerEnd == 0) {
                findMarker(at + 1, Math.min(end, schema.length()));
            }
            followsAbout = schema.startsWith("\"about\"", at);
            return end;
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

    /** Decodes Unicode escapes, because a JSON writer may use them for any character, as Gson does for the equals sign. */
    private void findMarker(int start, int endOfText) {
        StringBuilder text = new StringBuilder();
        int at = start;
        char c = 0;
        while (at < endOfText && c != ']') {
            boolean isEscape = isUnicodeEscape(at, endOfText);
            c = isEscape ? (char) Integer.parseInt(schema.substring(at + 2, at + 6), 16) : schema.charAt(at);
            at += isEscape ? 6 : 1;
            text.append(c);
        }
        if (c == ']' && text.toString().startsWith(MessageMarker.START)) {
            marker = text.toString();
            markerStart = start;
            markerEnd = at;
        }
    }

    private boolean isUnicodeEscape(int at, int end) {
        boolean isEscape = at + 6 <= end && schema.startsWith("\\u", at);
        for (int i = at + 2; isEscape && i < at + 6; i++) {
            isEscape = Character.digit(schema.charAt(i), 16) >= 0;
        }
        return isEscape;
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
