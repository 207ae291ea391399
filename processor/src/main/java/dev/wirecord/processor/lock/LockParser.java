package dev.wirecord.processor.lock;

import static dev.wirecord.processor.lock.LockLines.RANGE;

import dev.wirecord.processor.diagnostic.LockProblem;
import dev.wirecord.schema.Versions;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the formats 1 and 2 of the text that {@link LockText} prints. */
final class LockParser {

    private static final Pattern FORMAT = Pattern.compile("format ([1-9][0-9]{0,8})");

    private static final Pattern MESSAGE = Pattern.compile("([^\\s:]+): ([a-z-]+(?: (-?[0-9]+))?), versions (" + RANGE
            + "), flexible (" + RANGE + ")" + "(?:(?<old>, format 1)|(?<keeps>, keeps-tags))?");

    private final LockLines lines;
    private boolean isFormat2;

    private LockParser(LockLines lines) {
        this.lines = lines;
    }

    /** The messages of a lock, by the class names of their records. */
    static SortedMap<String, LockedMessage> parse(String text) throws LockFault {
        LockLines lines = new LockLines(text);
        LockParser parser = new LockParser(lines);
        TreeMap<String, LockedMessage> messages = new TreeMap<>();
        while (lines.hasCurrent()) {
            String line = lines.current();
            if (line.isBlank() || line.startsWith("#")) {
                lines.advance();
            } else if (messages.isEmpty() && FORMAT.matcher(line).matches()) {
                parser.format(line.substring("format ".length()));
            } else {
                int start = lines.lineNumber();
                LockedMessage message = parser.message(line);
                if (messages.put(message.record(), message) != null) {
                    throw new LockFault(LockProblem.LOCK_TWICE, start, message.record());
                }
            }
        }
        return messages;
    }

    private void format(String number) throws LockFault {
        if (lines.number(number) > 2) {
            throw lines.fault(LockProblem.LOCK_FORMAT, number);
        }
        isFormat2 = number.equals("2");
        lines.advance();
    }

    private LockedMessage message(String line) throws LockFault {
        Matcher parts = MESSAGE.matcher(line);
        if (!parts.matches()) {
            throw lines.unreadable();
        }
        if (parts.group(3) != null) {
            lines.number(parts.group(3));
        }
        Versions versions = lines.range(parts.group(4));
        Versions flexible = lines.range(parts.group(5));
        boolean hasFacts = isFormat2 && parts.group("old") == null;
        boolean keepsTags = parts.group("keeps") != null;
        if (keepsTags && !hasFacts) {
            throw lines.unreadable();
        }
        lines.advance();
        return new LockedMessage(
                parts.group(1),
                parts.group(2),
                versions,
                flexible,
                hasFacts,
                keepsTags,
                new FieldParser(lines, hasFacts).fields(2));
    }
}
