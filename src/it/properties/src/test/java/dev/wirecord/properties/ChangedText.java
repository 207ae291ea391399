package dev.wirecord.properties;

import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Changes text as people and tools do: letters, quotes, signs, words and lines. */
final class ChangedText {

    /** Where texts of one kind end and another begins: in Java, JSON, comments, patterns and terminals. */
    private static final List<String> SIGNS =
            List.of(("\" ' ` \\ \\\\ \\u \\u002a/ \\u000a \\n */ /* // @ {@code } { <b> &lt; "
                            + "$ $L $S %s % # : , [ ] [] ( ) - + _ . / \0 \t \n \r\n \r \f \177 \u00a0 \u00e4 \u0130 \u2028 \u200b \u202e "
                            + "\ufeff \ufffd \ud83d\ude00 \ud800")
                    .split(" "));

    private static final List<String> WORDS = List.of("""
            none null true false 0 -1 1 0+ 1+ 0-1 3-1 32767 32768 40000 65536 2147483648 9223372036854775808 1e3 0x10 0.5 NaN \
            class int Object String List Record struct [] []int32 int8 string bytes records uuid float64 bool request \
            response data A a""".split(" "));

    private static final Pattern WORD = Pattern.compile("[\\w+\\-\\[\\]]+");

    private static final Pattern LONG_NAME = Pattern.compile("[\\w.$]{200}");

    private static final int REPEATED_LENGTH = 40_000;

    /** The limits on the length of a repeated piece: a character, a token or a line. */
    private static final List<Integer> LONGEST_PIECES = List.of(1, 1, 4, 12, 100);

    private final Random random;
    private final StringBuilder text;

    private ChangedText(String text, Random random) {
        this.text = new StringBuilder(text);
        this.random = random;
    }

    /** The text with a change or a few. */
    static String of(String text, Random random) {
        ChangedText changed = new ChangedText(text, random);
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            changed.change();
        }
        return changed.text.toString();
    }

    /**
     * Repeats one piece of a text until it takes 40,000 characters. That reveals recursion without a limit and quadratic
     * time, which short inputs cannot.
     */
    static String withRepeatedPiece(String text, Random random) {
        // Most parsers decide at the start of a text whether it is theirs.
        int start = random.nextInt(3) == 0 ? 0 : random.nextInt(text.length());
        int length = 1 + random.nextInt(LONGEST_PIECES.get(random.nextInt(LONGEST_PIECES.size())));
        // An editor or a terminal can add whitespace to any text.
        String piece = random.nextInt(10) == 0
                ? of(List.of(" ", "\t", "\n"), random)
                : text.substring(start, Math.min(text.length(), start + length));
        return text.substring(0, start) + piece.repeat(REPEATED_LENGTH / piece.length()) + text.substring(start);
    }

    /**
     * Repeats a piece as {@link #withRepeatedPiece} does, but never builds a long name. The processor passes the names in
     * locks and schemas to javac, which overflows its stack or its constant pool for one of that length.
     */
    static String withRepeatedPieceAndShortNames(String text, Random random) {
        String changed;
        do {
            changed = withRepeatedPiece(text, random);
        } while (LONG_NAME.matcher(changed).find());
        return changed;
    }

    /** Any short text, in which signs are as frequent as letters. */
    static String any(Random random) {
        StringBuilder any = new StringBuilder();
        for (int parts = random.nextInt(8); parts > 0; parts--) {
            any.append(random.nextBoolean() ? of(SIGNS, random) : of(WORDS, random));
        }
        return any.toString();
    }

    private void change() {
        int at = random.nextInt(text.length() + 1);
        switch (random.nextInt(10)) {
            case 0 -> text.insert(at, random.nextInt(8) == 0 ? " " : of(SIGNS, random));
            case 1 -> text.replace(at, Math.min(text.length(), at + 1), of(SIGNS, random));
            case 2 -> text.delete(at, at + 1 + random.nextInt(3));
            case 3 -> changeCase(at);
            case 4, 5 -> changeWord(of(WORDS, random));
            case 6, 7 -> changeWord(of(words(), random));
            case 8 -> changeLine();
            default -> changeLineEnds();
        }
    }

    private void changeCase(int at) {
        if (at < text.length()) {
            char c = text.charAt(at);
            text.setCharAt(at, Character.isUpperCase(c) ? Character.toLowerCase(c) : Character.toUpperCase(c));
        }
    }

    private List<String> words() {
        List<String> words =
                WORD.matcher(text).results().map(MatchResult::group).toList();
        return words.isEmpty() ? List.of("") : words;
    }

    private void changeWord(String other) {
        List<MatchResult> words = WORD.matcher(text).results().toList();
        if (!words.isEmpty()) {
            MatchResult word = words.get(random.nextInt(words.size()));
            text.replace(word.start(), word.end(), other);
        }
    }

    /** Takes a line out, or writes it twice, as merges do. */
    private void changeLine() {
        int at = random.nextInt(text.length() + 1);
        int start = text.lastIndexOf("\n", at - 1) + 1;
        int end = text.indexOf("\n", at) < 0 ? text.length() : text.indexOf("\n", at) + 1;
        if (random.nextBoolean()) {
            text.delete(start, end);
        } else {
            text.insert(start, text.substring(start, end));
        }
    }

    private void changeLineEnds() {
        String ends = of(List.of("\r\n", "\r", " \n", "\t\n", "\n\n"), random);
        String changed = text.toString().replace("\n", ends);
        text.replace(0, text.length(), changed);
    }

    private static String of(List<String> texts, Random random) {
        return texts.get(random.nextInt(texts.size()));
    }
}
