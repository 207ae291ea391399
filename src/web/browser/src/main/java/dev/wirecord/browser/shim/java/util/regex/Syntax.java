package dev.wirecord.browser.shim.java.util.regex;

/**
 * A pattern of Java in the words of browsers. It knows what the explainer's patterns have, where the two differ: flags at
 * the beginning, possessive quantifiers, which become greedy ones, and white space, which in Java is ASCII.
 *
 * @param source the pattern
 * @param flags the flags that it needs
 */
record Syntax(String source, String flags) {

    private static final String ASCII_SPACES = " \\t-\\r";

    static Syntax of(String pattern, int flags) {
        String rest = pattern;
        boolean ignoresCase = (flags & Pattern.CASE_INSENSITIVE) != 0;
        boolean dotIsAll = (flags & Pattern.DOTALL) != 0;
        while (rest.startsWith("(?i)") || rest.startsWith("(?s)")) {
            ignoresCase |= rest.charAt(2) == 'i';
            dotIsAll |= rest.charAt(2) == 's';
            rest = rest.substring(4);
        }
        return new Syntax(source(rest), "u" + (ignoresCase ? "i" : "") + (dotIsAll ? "s" : ""));
    }

    private static String source(String pattern) {
        StringBuilder source = new StringBuilder();
        boolean inClass = false;
        boolean inBraces = false;
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            if (c == '\\') {
                source.append(escape(pattern.charAt(++i), inClass));
            } else if (inClass) {
                inClass = c != ']';
                source.append(c == '[' ? "\\" : "").append(c);
            } else if (c != '+' || i == 0 || !isQuantifier(pattern, i - 1)) {
                boolean isStray = c == ']' || (c == '}' && !inBraces);
                source.append(isStray ? "\\" : "").append(c);
                inClass = c == '[';
                inBraces = c == '{' || (inBraces && c != '}');
            }
        }
        return source.toString();
    }

    /** Whether what is there says how often, and is not a letter itself. */
    private static boolean isQuantifier(String pattern, int at) {
        return "*+?}".indexOf(pattern.charAt(at)) >= 0 && (at == 0 || pattern.charAt(at - 1) != '\\');
    }

    private static String escape(char c, boolean inClass) {
        if (c == 's') {
            return inClass ? ASCII_SPACES : "[" + ASCII_SPACES + "]";
        }
        if (c == 'S' && !inClass) {
            return "[^" + ASCII_SPACES + "]";
        }
        boolean isPlain = !Character.isLetterOrDigit(c) && "^$\\.*+?()[]{}|/".indexOf(c) < 0 && !(inClass && c == '-');
        return isPlain ? String.valueOf(c) : "\\" + c;
    }
}
