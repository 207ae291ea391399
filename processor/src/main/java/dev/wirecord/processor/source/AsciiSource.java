package dev.wirecord.processor.source;

/** Java source without letters beyond ASCII, which an escape can stand for anywhere: in names, texts and comments. */
final class AsciiSource {

    private static final char LAST_ASCII = 0x7f;

    private AsciiSource() {}

    /**
     * The same source in ASCII. No letter in it may stand behind an odd number of backslashes: they would take the escape's
     * own for one more of them.
     */
    static String of(String source) {
        if (isAscii(source)) {
            return source;
        }
        StringBuilder ascii = new StringBuilder(source.length() + 16);
        for (int i = 0; i < source.length(); i++) {
            char letter = source.charAt(i);
            if (letter <= LAST_ASCII) {
                ascii.append(letter);
            } else {
                ascii.append(String.format("\\u%04x", (int) letter));
            }
        }
        return ascii.toString();
    }

    private static boolean isAscii(String source) {
        for (int i = 0; i < source.length(); i++) {
            if (source.charAt(i) > LAST_ASCII) {
                return false;
            }
        }
        return true;
    }
}
