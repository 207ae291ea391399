package dev.wirecord.browser.shim.java.util.regex;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/** A pattern as the browser's own regular expressions have it, which takes a tenth of the room of TeaVM's. */
public final class Pattern {

    public static final int CASE_INSENSITIVE = 2;
    public static final int DOTALL = 32;

    private final String pattern;

    /** Matches from where it is told to, and no further on. */
    final JSObject here;

    /** Matches there what goes to the end of the text. */
    final JSObject toEnd;

    /** Matches from there on. */
    final JSObject anywhere;

    private Pattern(String pattern, int flags) {
        this.pattern = pattern;
        Syntax syntax = Syntax.of(pattern, flags);
        this.here = regExp(syntax.source(), syntax.flags() + "dy");
        this.toEnd = regExp("(?:" + syntax.source() + ")$", syntax.flags() + "dy");
        this.anywhere = regExp(syntax.source(), syntax.flags() + "dg");
    }

    @JSBody(
            params = {"source", "flags"},
            script = "return new RegExp(source, flags);")
    private static native JSObject regExp(String source, String flags);

    public static Pattern compile(String pattern) {
        return new Pattern(pattern, 0);
    }

    public static Pattern compile(String pattern, int flags) {
        return new Pattern(pattern, flags);
    }

    public static boolean matches(String pattern, CharSequence text) {
        return compile(pattern).matcher(text).matches();
    }

    public static String quote(String text) {
        StringBuilder quoted = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            quoted.append("\\^$.|?*+()[]{}/".indexOf(text.charAt(i)) < 0 ? "" : "\\")
                    .append(text.charAt(i));
        }
        return quoted.toString();
    }

    public Matcher matcher(CharSequence text) {
        return new Matcher(this, text.toString());
    }

    public String[] split(CharSequence text) {
        return split(text, 0);
    }

    public String[] split(CharSequence text, int limit) {
        List<String> parts = new ArrayList<>();
        Matcher separator = matcher(text);
        int start = 0;
        while ((limit <= 0 || parts.size() < limit - 1) && separator.find()) {
            // What has no width at the very beginning separates nothing.
            if (separator.end() > 0) {
                parts.add(text.subSequence(start, separator.start()).toString());
                start = separator.end();
            }
        }
        parts.add(text.subSequence(start, text.length()).toString());
        while (limit == 0 && parts.size() > 1 && parts.get(parts.size() - 1).isEmpty()) {
            parts.remove(parts.size() - 1);
        }
        return parts.toArray(new String[0]);
    }

    public Stream<String> splitAsStream(CharSequence text) {
        return Stream.of(split(text));
    }

    public String pattern() {
        return pattern;
    }

    @Override
    public String toString() {
        return pattern;
    }
}
