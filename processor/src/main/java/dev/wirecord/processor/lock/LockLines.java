package dev.wirecord.processor.lock;

import dev.wirecord.processor.diagnostic.LockProblem;
import dev.wirecord.schema.Versions;
import java.util.List;

/** The lines of a lock and the position of the parser, which errors refer to. */
final class LockLines {

    /** The regular expression of a version range. */
    static final String RANGE = "none|[0-9]+\\+?|[0-9]+-[0-9]+";

    private final List<String> lines;
    private int index;

    LockLines(String text) {
        // Editors leave blanks at the ends of lines, where nothing has a meaning.
        this.lines = text.lines().map(String::stripTrailing).toList();
    }

    boolean hasCurrent() {
        return index < lines.size();
    }

    /** Returns the current line, which is empty at the end of the file. */
    String current() {
        return hasCurrent() ? lines.get(index) : "";
    }

    /** Returns the line after the current one, which is empty at the end of the file. */
    String next() {
        return index + 1 < lines.size() ? lines.get(index + 1) : "";
    }

    /** Returns the number of the current line, from 1. */
    int lineNumber() {
        return index + 1;
    }

    void advance() {
        index++;
    }

    Versions range(String text) throws LockFault {
        try {
            return Versions.parse(text);
        } catch (IllegalArgumentException e) {
            throw unreadable();
        }
    }

    int number(String digits) throws LockFault {
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException e) {
            throw unreadable();
        }
    }

    LockFault unreadable() {
        // A control character would act on the terminal that prints the line.
        return fault(LockProblem.LOCK_UNREADABLE, current().strip().replaceAll("\\p{Cntrl}", "\ufffd"));
    }

    /** Creates an error in the current line. */
    LockFault fault(LockProblem problem, String what) {
        return new LockFault(problem, lineNumber(), what);
    }
}
