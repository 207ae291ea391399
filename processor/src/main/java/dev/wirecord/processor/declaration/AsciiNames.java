package dev.wirecord.processor.declaration;

import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;

/** Spells a Java name in ASCII. The result is in wire locks and JSON, so the rules must never change. */
final class AsciiNames {

    // The common Latin letters that are not a base letter with an accent: æ, ð, ø, þ, ß, đ, ı, ł and œ.
    private static final Map<Integer, String> LETTERS = Map.of(
            0xe6, "ae", 0xf0, "d", 0xf8, "o", 0xfe, "th", 0xdf, "ss", 0x111, "d", 0x131, "i", 0x142, "l", 0x153, "oe");

    private AsciiNames() {}

    /** Removes the accents of Latin letters, and writes any other character outside ASCII as U and its code point. */
    static String of(String name) {
        StringBuilder ascii = new StringBuilder();
        Normalizer.normalize(name, Normalizer.Form.NFC).codePoints().forEach(c -> ascii.append(spell(c)));
        return ascii.toString();
    }

    private static String spell(int c) {
        int base =
                Normalizer.normalize(Character.toString(c), Normalizer.Form.NFD).codePointAt(0);
        if (base < 0x80) {
            return Character.toString(base);
        }
        String letters = LETTERS.get(Character.toLowerCase(base));
        if (letters == null) {
            return "U" + HexFormat.of().withUpperCase().toHexDigits(c).substring(Character.isBmpCodePoint(c) ? 4 : 2);
        }
        return Character.isUpperCase(base)
                ? letters.substring(0, 1).toUpperCase(Locale.ROOT) + letters.substring(1)
                : letters;
    }
}
