package dev.wirecord.explorer.input.literal;

import dev.wirecord.explorer.input.text.Letters;
import java.util.Locale;
import java.util.Set;

/** Classifies the identifiers and keywords around a literal in source code. */
final class SourceWords {

    /** Types that convert one number to a byte with call syntax, as in {@code byte(7)}. */
    private static final Set<String> CASTS = Set.of("byte", "uint8", "int8", "char", "u8", "i8", "uint8_t");

    /** Other words that convert a number without changing it. */
    private static final Set<String> CONVERSIONS =
            Set.of("as", "signed", "unsigned", "int8_t", "u_char", "sbyte", "Byte", "toByte", "UInt8", "Int8");

    private SourceWords() {}

    static boolean isCast(String word) {
        return CASTS.contains(word);
    }

    /** Returns whether the word from {@code start} to {@code end} may stand for a value that the text does not contain. */
    static boolean isUnknownName(String text, int start, int end) {
        String word = text.substring(start, end);
        boolean isStringPrefix = word.length() <= 2 && (text.startsWith("'", end) || text.startsWith("\"", end));
        return !isStringPrefix && !isCast(word) && !CONVERSIONS.contains(word);
    }

    /** Returns whether a word is a variable beside a plus sign, as in {@code b"\\x00" + body}. */
    static boolean isConcatenated(String text, int start, int end) {
        int before = start - 1;
        while (before >= 0 && Letters.isSpace(text.charAt(before))) {
            before--;
        }
        int after = end;
        while (after < text.length() && text.charAt(after) == ' ') {
            after++;
        }
        boolean endsOperand = after == text.length() || "+;,)\r\n#".indexOf(text.charAt(after)) >= 0;
        boolean addsNumber = after + 1 < text.length() && Letters.isDigit(text.charAt(after + 1));
        return (before >= 0 && text.charAt(before) == '+' && endsOperand)
                || (text.startsWith("+", after) && !text.startsWith("+=", after) && !addsNumber);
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
