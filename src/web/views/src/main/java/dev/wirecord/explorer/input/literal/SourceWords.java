package dev.wirecord.explorer.input.literal;

import dev.wirecord.explorer.input.text.Letters;
import dev.wirecord.explorer.input.text.TextLines;
import java.util.Locale;
import java.util.Set;

/** Classifies the identifiers and keywords around a literal in source code. */
final class SourceWords {

    /** Words that convert a number to a byte without changing it, as in {@code byte(7)} or {@code 7.toByte()}. */
    private static final Set<String> CASTS = Set.of(
            "byte",
            "uint8",
            "int8",
            "char",
            "u8",
            "i8",
            "uint8_t",
            "int8_t",
            "u_char",
            "sbyte",
            "ubyte",
            "Byte",
            "UInt8",
            "Int8",
            "toByte",
            "toUByte",
            "toChar",
            "byteValue",
            "chr",
            "cast",
            "as",
            "signed",
            "unsigned",
            "std");

    private SourceWords() {}

    static boolean isCast(String word) {
        return CASTS.contains(word);
    }

    /** Returns whether the word from {@code start} to {@code end} may stand for a value that the text does not contain. */
    static boolean isUnknownName(String text, int start, int end) {
        String word = text.substring(start, end);
        boolean isStringPrefix = word.length() <= 2 && (text.startsWith("'", end) || text.startsWith("\"", end));
        return !isStringPrefix && !isCast(word);
    }

    /** Returns whether a word is a variable beside a plus sign, as in {@code b"\\x00" + body}. */
    static boolean isConcatenated(String text, int start, int end) {
        int after = end;
        while (after < text.length() && text.charAt(after) == ' ') {
            after++;
        }
        boolean endsOperand = after == text.length() || "+;,)\r\n#".indexOf(text.charAt(after)) >= 0;
        boolean addsNumber = after + 1 < text.length() && Letters.isDigit(text.charAt(after + 1));
        return (before(text, start) == '+' && endsOperand)
                || (text.startsWith("+", after)
                        && !text.startsWith("+=", after)
                        && !text.startsWith("++", end)
                        && !addsNumber);
    }

    /** Returns the last character before an index that is not a space, or 0. */
    static char before(String text, int index) {
        int at = index - 1;
        while (at >= 0 && Letters.isSpace(text.charAt(at))) {
            at--;
        }
        return at < 0 ? 0 : text.charAt(at);
    }

    /** Returns whether a number follows an index, after optional spaces. */
    static boolean isBeforeNumber(String text, int index) {
        int at = TextLines.skipSpaces(text, index, text.length());
        at += text.startsWith("-", at) && at + 1 < text.length() ? 1 : 0;
        return at < text.length() && Letters.isDigit(text.charAt(at));
    }

    /** Returns whether the symbol at an index is an operator, and not a sign or a bracket of {@code [|0, 1|]}. */
    static boolean isOperator(String text, int at) {
        return switch (text.charAt(at)) {
            case '|' -> before(text, at) != '[' && !text.startsWith("]", at + 1);
            case '+' -> ",[{(".indexOf(before(text, at)) < 0;
            case '*', '&', '/', '%', '~', '-', '?' -> true;
            default -> false;
        };
    }

    /** Returns the index after the function name of a Lisp call such as {@code (byte-array 0 1)}, or {@code start}. */
    static int skipLispFunction(String text, int start) {
        int at = start;
        while (at < text.length() && (Character.isLetter(text.charAt(at)) || text.charAt(at) == '-')) {
            at++;
        }
        // Shorter words may be bytes in hex.
        boolean isName =
                at - start > 2 && !text.substring(start, at).chars().allMatch(c -> Letters.isHexDigit((char) c));
        return isName && text.startsWith(" ", at) && isBeforeNumber(text, at) ? at : start;
    }

    /** Returns the index after an Erlang process id or port, such as {@code #Port<0.5>}, or {@code start}. */
    static int skipProcessId(String text, int start) {
        int at = start + (text.startsWith("#Port<", start) ? 5 : text.startsWith("#PID<", start) ? 4 : 0);
        if (!text.startsWith("<0.", at)) {
            return start;
        }
        do {
            at++;
        } while (at < text.length() && (Letters.isDigit(text.charAt(at)) || text.charAt(at) == '.'));
        return text.startsWith(">", at) ? at + 1 : start;
    }

    static boolean decodesBase64(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        return lower.contains("b64") || lower.contains("base64") || lower.equals("atob");
    }

    /** Returns the programming language that a word suggests, or an empty string. */
    static String languageOf(String text, int start, int end) {
        return switch (text.substring(start, end)) {
            case "char", "uint8_t", "unsigned" -> "C";
            case "byte" -> start > 0 && text.charAt(start - 1) == ']' ? "Go" : "Java";
            case "u8", "i8" -> "Rust";
            case "bytes", "bytearray" -> "Python";
            case "Uint8Array", "Buffer" -> "JavaScript";
            default -> "";
        };
    }
}
