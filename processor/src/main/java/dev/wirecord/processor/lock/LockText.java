package dev.wirecord.processor.lock;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.processor.diagnostic.LockProblem;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lock as people review it: a block for each message, in it a line for each field, and the fields of a struct
 * indented below it. An edit of one field is a diff of one line.
 *
 * <pre>
 * org.example.QuotaRequest: request 900, versions 0-4, flexible 3+
 *   TimeoutMs int32 0+ default 1000
 *   Entries []struct 1+ nullable 2+
 *     Key string 0+
 *   RackId string 3+ tag 0 nullable 3+ default null
 *   Mode int8 4+ as enum fallback 4+
 *     0 = SOFT
 * </pre>
 */
final class LockText {

    private static final String HEAD = """
            # What decides the bytes of each message version. Wirecord adds versions, and refuses to change those that are
            # here. Keep this file under version control; whoever edits it changes what old bytes mean.
            """;

    private static final String RANGE = "none|[0-9]+\\+?|[0-9]+-[0-9]+";
    private static final Pattern MESSAGE = Pattern.compile(
            "([^\\s:]+): ([a-z-]+(?: (-?[0-9]+))?), versions (" + RANGE + "), flexible (" + RANGE + ")");
    private static final Pattern FIELD = Pattern.compile("( +)(\\w+) (\\[]\\w+|\\w+) (" + RANGE + ")"
            + "(?: tag ([0-9]+)(?: in (" + RANGE + "))?)?"
            + "(?: nullable (" + RANGE + "))?(?: flexible (" + RANGE + "))?"
            + "(?<set> set)?(?: as (?<kind>[a-z-]+)(?: fallback (?<fallback>" + RANGE + "))?)?"
            + "(?: absent (?<absent>[\\w.-]+))?(?: default (?<default>.+))?");
    private static final Pattern CODE = Pattern.compile("( +)(-?[0-9]+) = ([\\p{javaJavaIdentifierPart}.&&\\P{Cc}]+)");

    private static final Pattern NAME = Pattern.compile("( +)\"([\\p{javaJavaIdentifierPart}&&\\P{Cc}]+)\"");

    private final List<String> lines;
    private int next;

    private LockText(List<String> lines) {
        this.lines = lines;
    }

    /** The messages of a lock, by the class names of their records. */
    static TreeMap<String, LockedMessage> parse(String text) throws LockFault {
        // Editors leave blanks at the ends of lines, where nothing has a meaning.
        LockText parser = new LockText(text.lines().map(String::stripTrailing).toList());
        TreeMap<String, LockedMessage> messages = new TreeMap<>();
        while (parser.next < parser.lines.size()) {
            String line = parser.lines.get(parser.next);
            if (line.isBlank() || line.startsWith("#")) {
                parser.next++;
            } else {
                int start = parser.next;
                LockedMessage message = parser.message(line);
                if (messages.put(message.record(), message) != null) {
                    throw new LockFault(LockProblem.LOCK_TWICE, start + 1, message.record());
                }
            }
        }
        return messages;
    }

    private LockedMessage message(String line) throws LockFault {
        Matcher parts = MESSAGE.matcher(line);
        if (!parts.matches()) {
            throw unreadable();
        }
        if (parts.group(3) != null) {
            number(parts.group(3));
        }
        Versions versions = range(parts.group(4));
        Versions flexible = range(parts.group(5));
        next++;
        return new LockedMessage(parts.group(1), parts.group(2), versions, flexible, fields(2));
    }

    private List<LockedField> fields(int indent) throws LockFault {
        List<LockedField> fields = new ArrayList<>();
        Set<String> names = new HashSet<>();
        while (next < lines.size() && lines.get(next).startsWith(" ".repeat(indent))) {
            Matcher parts = FIELD.matcher(lines.get(next));
            if (!parts.matches() || parts.group(1).length() != indent) {
                throw unreadable();
            }
            if (!names.add(parts.group(2))) {
                throw new LockFault(LockProblem.LOCK_TWICE, next + 1, parts.group(2));
            }
            fields.add(field(parts, indent));
        }
        return fields;
    }

    private LockedField field(Matcher parts, int indent) throws LockFault {
        Versions versions = range(parts.group(4));
        boolean hasTag = parts.group(5) != null;
        Versions tagged = parts.group(6) != null ? range(parts.group(6)) : hasTag ? versions : Versions.NONE;
        Versions nullable = parts.group(7) == null ? Versions.NONE : range(parts.group(7));
        Versions flexible = parts.group(8) == null ? null : range(parts.group(8));
        int tag = hasTag ? number(parts.group(5)) : FieldSchema.NO_TAG;
        Kind kind = parts.group("kind") == null ? Kind.PLAIN : kind(parts.group("kind"));
        Versions fallback = parts.group("fallback") == null ? Versions.NONE : range(parts.group("fallback"));
        String absent = parts.group("absent") == null ? "" : parts.group("absent");
        next++;
        return new LockedField(
                parts.group(2),
                parts.group(3),
                versions,
                tag,
                tagged,
                nullable,
                flexible,
                parts.group("default") == null ? "" : parts.group("default"),
                new LockedMeaning(
                        kind,
                        codes(kind, indent + 2),
                        names(kind, indent + 2),
                        fallback,
                        absent,
                        parts.group("set") != null),
                fields(indent + 2));
    }

    private Kind kind(String keyword) throws LockFault {
        return Arrays.stream(Kind.values())
                .filter(kind -> LockedMeaning.isRecorded(kind) && kind.keyword().equals(keyword))
                .findFirst()
                .orElseThrow(this::unreadable);
    }

    private SortedMap<Integer, String> codes(Kind kind, int indent) throws LockFault {
        SortedMap<Integer, String> codes = new TreeMap<>();
        for (; next < lines.size(); next++) {
            Matcher parts = CODE.matcher(lines.get(next));
            if (!parts.matches()) {
                break;
            }
            if (parts.group(1).length() != indent || (kind != Kind.ENUM && kind != Kind.UNION)) {
                throw unreadable();
            }
            if (codes.put(number(parts.group(2)), parts.group(3)) != null) {
                throw new LockFault(LockProblem.LOCK_TWICE, next + 1, "code " + parts.group(2));
            }
        }
        return codes;
    }

    private SortedSet<String> names(Kind kind, int indent) throws LockFault {
        SortedSet<String> names = new TreeSet<>();
        for (; next < lines.size(); next++) {
            Matcher parts = NAME.matcher(lines.get(next));
            if (!parts.matches()) {
                break;
            }
            if (parts.group(1).length() != indent || kind != Kind.ENUM) {
                throw unreadable();
            }
            if (!names.add(parts.group(2))) {
                throw new LockFault(LockProblem.LOCK_TWICE, next + 1, parts.group(2));
            }
        }
        return names;
    }

    private Versions range(String text) throws LockFault {
        try {
            return Versions.parse(text);
        } catch (IllegalArgumentException e) {
            throw unreadable();
        }
    }

    private int number(String digits) throws LockFault {
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException e) {
            throw unreadable();
        }
    }

    private LockFault unreadable() {
        // A control character would act on the terminal that prints the line.
        String line = lines.get(next).strip().replaceAll("\\p{Cntrl}", "\ufffd");
        return new LockFault(LockProblem.LOCK_UNREADABLE, next + 1, line);
    }

    /** The text of a lock; {@link #parse} reads it back. */
    static String print(Collection<LockedMessage> messages) {
        StringBuilder text = new StringBuilder(HEAD);
        for (LockedMessage message : messages) {
            text.append('\n').append(message.record()).append(": ").append(message.api());
            text.append(", versions ").append(message.versions());
            text.append(", flexible ").append(message.flexible()).append('\n');
            print(message.fields(), "  ", text);
        }
        return text.toString();
    }

    private static void print(List<LockedField> fields, String indent, StringBuilder text) {
        for (LockedField field : fields) {
            text.append(indent).append(line(field)).append('\n');
            field.meaning().codes().forEach((code, name) -> text.append(indent + "  " + code + " = " + name + "\n"));
            field.meaning().names().forEach(name -> text.append(indent + "  \"" + name + "\"\n"));
            print(field.fields(), indent + "  ", text);
        }
    }

    /** A field in a line. */
    static String line(LockedField field) {
        StringBuilder line = new StringBuilder(field.name() + " " + field.type() + " " + field.versions());
        if (field.hasTag()) {
            line.append(" tag ").append(field.tag());
            line.append(field.tagged().equals(field.versions()) ? "" : " in " + field.tagged());
        }
        line.append(field.nullable().isNone() ? "" : " nullable " + field.nullable());
        line.append(field.flexible() == null ? "" : " flexible " + field.flexible());
        LockedMeaning meaning = field.meaning();
        line.append(meaning.isStructSet() ? " set" : "");
        line.append(meaning.kind() == Kind.PLAIN ? "" : " as " + meaning.kind().keyword());
        line.append(meaning.fallback().isNone() ? "" : " fallback " + meaning.fallback());
        line.append(meaning.absent().isEmpty() ? "" : " absent " + meaning.absent());
        line.append(field.defaultText().isEmpty() ? "" : " default " + field.defaultText());
        return line.toString();
    }
}
