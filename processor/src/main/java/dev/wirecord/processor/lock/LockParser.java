package dev.wirecord.processor.lock;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.processor.diagnostic.LockProblem;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the formats 1 and 2 of the text that {@link LockText} prints. */
final class LockParser {

    private static final Pattern FORMAT = Pattern.compile("format ([1-9][0-9]{0,8})");

    private static final String RANGE = "none|[0-9]+\\+?|[0-9]+-[0-9]+";
    private static final Pattern MESSAGE = Pattern.compile("([^\\s:]+): ([a-z-]+(?: (-?[0-9]+))?), versions (" + RANGE
            + "), flexible (" + RANGE + ")" + "(?:(?<old>, format 1)|(?<keeps>, keeps-tags))?");
    private static final Pattern FIELD = Pattern.compile("( +)(\\w+) (\\[]\\w+|\\w+) (" + RANGE + ")"
            + "(?: tag ([0-9]+)(?: in (" + RANGE + "))?)?"
            + "(?: nullable (" + RANGE + "))?(?: flexible (" + RANGE + "))?"
            + "(?<retired> retired)?(?: (?<container>set|map))?(?<keeps> keeps-tags)?(?<plain> plain)?"
            + "(?<adapters>(?: adapter [\\p{javaJavaIdentifierPart}.&&\\P{Cc}]+\\([\\p{javaJavaIdentifierPart}.,\\[\\]&&\\P{Cc}]+\\))*+)"
            + "(?: as (?<kind>[a-z0-9-]+)(?: fallback (?<fallback>" + RANGE + "))?)?"
            + "(?: absent (?<absent>[\\w.-]+))?(?: default (?<default>.+))?");
    private static final Pattern CODE = Pattern.compile("( +)(-?[0-9]+) = ([\\p{javaJavaIdentifierPart}.&&\\P{Cc}]+)");

    private static final Pattern NAME = Pattern.compile("( +)\"([\\p{javaJavaIdentifierPart}&&\\P{Cc}]+)\"");

    private final List<String> lines;
    private int next;
    private boolean isFormat2;
    private boolean hasFacts;

    private LockParser(List<String> lines) {
        this.lines = lines;
    }

    /** The messages of a lock, by the class names of their records. */
    static SortedMap<String, LockedMessage> parse(String text) throws LockFault {
        // Editors leave blanks at the ends of lines, where nothing has a meaning.
        LockParser parser =
                new LockParser(text.lines().map(String::stripTrailing).toList());
        TreeMap<String, LockedMessage> messages = new TreeMap<>();
        while (parser.next < parser.lines.size()) {
            String line = parser.lines.get(parser.next);
            if (line.isBlank() || line.startsWith("#")) {
                parser.next++;
            } else if (messages.isEmpty() && FORMAT.matcher(line).matches()) {
                parser.format(line.substring("format ".length()));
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

    private void format(String number) throws LockFault {
        if (number(number) > 2) {
            throw new LockFault(LockProblem.LOCK_FORMAT, next + 1, number);
        }
        isFormat2 = number.equals("2");
        next++;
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
        hasFacts = isFormat2 && parts.group("old") == null;
        boolean keepsTags = parts.group("keeps") != null;
        if (keepsTags && !hasFacts) {
            throw unreadable();
        }
        next++;
        return new LockedMessage(parts.group(1), parts.group(2), versions, flexible, hasFacts, keepsTags, fields(2));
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
        int number = hasTag ? number(parts.group(5)) : FieldSchema.NO_TAG;
        // Format 1 has "tag 0 in none" for a field that is tagged only in a draft.
        int tag = tagged.isNone() ? FieldSchema.NO_TAG : number;
        Kind written = parts.group("kind") == null ? Kind.PLAIN : kind(parts.group("kind"));
        Kind kind = LockedMeaning.isRecorded(written) ? written : Kind.PLAIN;
        JavaFacts facts = facts(parts, written);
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
                new LockedMeaning(kind, codes(kind, indent + 2), names(kind, indent + 2), fallback, absent),
                facts,
                fields(indent + 2));
    }

    private JavaFacts facts(Matcher parts, Kind written) throws LockFault {
        String container = parts.group("container");
        boolean isPlain = parts.group("plain") != null;
        JavaFacts facts = new JavaFacts(
                parts.group("retired") != null,
                container == null
                        ? JavaFacts.Container.LIST
                        : JavaFacts.Container.valueOf(container.toUpperCase(Locale.ROOT)),
                JavaFacts.isStrict(written) && !isPlain ? written : Kind.PLAIN,
                Arrays.stream(parts.group("adapters").split(" adapter ", -1))
                        .skip(1)
                        .toList(),
                parts.group("keeps") != null);
        if (hasFacts) {
            return facts;
        }
        // Without this, a merge that loses the format line would silently discard the facts.
        if (facts.retired()
                || facts.keepsTags()
                || !facts.adapters().isEmpty()
                || facts.container() == JavaFacts.Container.MAP) {
            throw unreadable();
        }
        return JavaFacts.NONE;
    }

    private Kind kind(String keyword) throws LockFault {
        return Arrays.stream(Kind.values())
                .filter(kind -> (LockedMeaning.isRecorded(kind) || JavaFacts.isStrict(kind))
                        && kind.keyword().equals(keyword))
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
}
