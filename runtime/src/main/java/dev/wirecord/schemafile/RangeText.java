package dev.wirecord.schemafile;

import dev.wirecord.schema.Versions;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Version ranges as Kafka reads them, which is more than what anybody writes. */
public final class RangeText {

    private static final String NUMBER = "\\+?0*(\\d{1,5})";
    private static final Pattern RANGE = Pattern.compile(NUMBER + "(?:(\\+)|-" + NUMBER + ")?");

    private RangeText() {}

    /**
     * The range without signs and zeros before its numbers. One whose ends are the wrong way round has no versions. What
     * is no range stays as it is.
     */
    public static String plain(String text) {
        Matcher range = RANGE.matcher(text);
        if (!range.matches()) {
            return text;
        }
        int lowest = Integer.parseInt(range.group(1));
        int highest = range.group(3) == null ? lowest : Integer.parseInt(range.group(3));
        if (lowest > Versions.MAX || highest > Versions.MAX) {
            return text;
        }
        if (highest < lowest) {
            return "none";
        }
        String end = range.group(2) != null ? "+" : range.group(3) == null ? "" : "-" + highest;
        return lowest + end;
    }
}
