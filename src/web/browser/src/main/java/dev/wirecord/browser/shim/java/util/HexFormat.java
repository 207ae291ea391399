package dev.wirecord.browser.shim.java.util;

import java.io.ByteArrayOutputStream;

/** As much of {@link java.util.HexFormat} as the explainer uses. */
public final class HexFormat {

    private static final HexFormat LOWER = new HexFormat("0123456789abcdef");
    private static final HexFormat UPPER = new HexFormat("0123456789ABCDEF");

    private final String digits;

    private HexFormat(String digits) {
        this.digits = digits;
    }

    public static HexFormat of() {
        return LOWER;
    }

    public HexFormat withUpperCase() {
        return UPPER;
    }

    public char toLowHexDigit(int value) {
        return digits.charAt(value & 0xf);
    }

    public String toHexDigits(byte value) {
        return digits(value, 2);
    }

    public String toHexDigits(char value) {
        return digits(value, 4);
    }

    public String toHexDigits(long value, int count) {
        return digits(value, count);
    }

    private String digits(long value, int count) {
        char[] text = new char[count];
        for (int i = 0; i < count; i++) {
            text[i] = toLowHexDigit((int) (value >> (4 * (count - 1 - i))));
        }
        return new String(text);
    }

    public String formatHex(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (byte each : bytes) {
            text.append(toHexDigits(each));
        }
        return text.toString();
    }

    public byte[] parseHex(CharSequence text) {
        if (text.length() % 2 != 0) {
            throw new IllegalArgumentException("an odd number of hex digits");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < text.length(); i += 2) {
            bytes.write(fromHexDigit(text.charAt(i)) << 4 | fromHexDigit(text.charAt(i + 1)));
        }
        return bytes.toByteArray();
    }

    public static boolean isHexDigit(int c) {
        return c < 0x80 && Character.digit((char) c, 16) >= 0;
    }

    public static int fromHexDigits(CharSequence text) {
        int value = 0;
        for (int i = 0; i < text.length(); i++) {
            value = (value << 4) | fromHexDigit(text.charAt(i));
        }
        return value;
    }

    public static int fromHexDigit(int c) {
        if (!isHexDigit(c)) {
            throw new NumberFormatException("not a hex digit");
        }
        return Character.digit((char) c, 16);
    }
}
