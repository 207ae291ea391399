package dev.wirecord.processor.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A simple or qualified name in generated source, such as {@code in} or {@code java.util.List.of}.
 *
 * @param start the offset of the first identifier
 * @param identifiers the parts between the dots
 * @param context what the surrounding syntax allows the name to mean
 */
record SourceName(int start, List<String> identifiers, Context context) {

    /** The syntactic classification of a name (JLS 6.5.1). Outside {@link #TYPE}, a variable takes precedence. */
    enum Context {
        TYPE,
        VALUE,
        CALL_WITHOUT_ARGUMENTS,
        CALL_WITH_ARGUMENTS,
        /** A field after {@code this}, which cannot be a type or package. */
        OWN_FIELD
    }

    private static final String START = "\\p{javaJavaIdentifierStart}";
    private static final String IDENTIFIER = START + "\\p{javaJavaIdentifierPart}*+";
    private static final String NEXT_WORD = "\\s+(?!instanceof\\s)[@" + START + "]";

    private static final Pattern TOKEN = Pattern.compile("(?<name>" + IDENTIFIER + "(?:\\.(?:<[^(]+>)?" + IDENTIFIER
            + ")*+)" + "|/\\*(?s:.*?)\\*/|//.*|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+'|\\d[\\w.]*+|\\S");

    private static final Pattern DOT = Pattern.compile("\\.(<.+>)?");

    // Binary operators have spaces around them in generated code, so a directly adjacent < or > is a type bracket.
    private static final Pattern AFTER_TYPE = Pattern.compile(NEXT_WORD + "|\\[]|[<>]|\\.\\s+@");
    private static final Pattern AFTER_CAST = Pattern.compile("\\)" + NEXT_WORD);
    private static final Pattern RECORD_HEADER = Pattern.compile("record\\s+" + IDENTIFIER + "\\(");
    private static final Set<String> BEFORE_TYPE = Set.of("new", "instanceof", "@");
    private static final Set<String> BEFORE_OTHER = Set.of(".", "case", "import", "package");

    String first() {
        return identifiers.get(0);
    }

    boolean isQualified() {
        return identifiers.size() > 1;
    }

    /**
     * Returns the names that start with a variable, type or package; method names and case labels are left out. The
     * search ends at the first record declaration, whose components cannot be renamed. JavaPoet prints nested types last.
     */
    static List<SourceName> findAll(String source) {
        List<SourceName> names = new ArrayList<>();
        String previous = "";
        String beforePrevious = "";
        Matcher token = TOKEN.matcher(source);
        while (token.find()) {
            String text = token.group();
            if (text.equals("record") && isAt(RECORD_HEADER, source, token.start())) {
                break;
            }
            if (token.start("name") >= 0 && !BEFORE_OTHER.contains(previous)) {
                boolean isType = BEFORE_TYPE.contains(previous)
                        || beforePrevious.equals("@")
                        || text.endsWith(".class")
                        || source.startsWith("<", token.start() - 1)
                        || isAt(AFTER_TYPE, source, token.end())
                        || (previous.equals("(") && isAt(AFTER_CAST, source, token.end()));
                add(names, token.start(), text, isType ? Context.TYPE : expression(source, token.end()));
            }
            beforePrevious = previous;
            previous = text;
        }
        return names;
    }

    private static void add(List<SourceName> names, int start, String text, Context context) {
        List<String> identifiers = List.of(DOT.split(text, -1));
        int methods = context == Context.VALUE || context == Context.TYPE ? 0 : 1;
        if (text.startsWith("this.") && identifiers.size() > methods + 1) {
            names.add(new SourceName(start + "this.".length(), identifiers.subList(1, 2), Context.OWN_FIELD));
        } else if (identifiers.size() > methods) {
            names.add(new SourceName(start, identifiers, context));
        }
    }

    private static Context expression(String source, int end) {
        if (!source.startsWith("(", end)) {
            return Context.VALUE;
        }
        return source.startsWith("()", end) ? Context.CALL_WITHOUT_ARGUMENTS : Context.CALL_WITH_ARGUMENTS;
    }

    private static boolean isAt(Pattern pattern, String source, int offset) {
        return pattern.matcher(source).region(offset, source.length()).lookingAt();
    }
}
