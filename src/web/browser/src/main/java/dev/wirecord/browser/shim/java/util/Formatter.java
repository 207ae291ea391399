package dev.wirecord.browser.shim.java.util;

import java.util.Locale;

/** Fills in formats with texts and with numbers in decimal and hex, which is all that the explainer does. */
public final class Formatter {

    private final StringBuilder text = new StringBuilder();

    public Formatter() {}

    public Formatter(Locale locale) {}

    public Formatter format(Locale locale, String format, Object... arguments) {
        return format(format, arguments);
    }

    public Formatter format(String format, Object... arguments) {
        int next = 0;
        for (int i = 0; i < format.length(); i++) {
            char c = format.charAt(i);
            if (c != '%') {
                text.append(c);
                continue;
            }
            int width = 0;
            boolean zeros = format.charAt(i + 1) == '0';
            while (Character.isDigit(format.charAt(++i))) {
                width = 10 * width + format.charAt(i) - '0';
            }
            String value = value(format.charAt(i), arguments[next++]);
            text.append((zeros ? "0" : " ").repeat(Math.max(0, width - value.length())))
                    .append(value);
        }
        return this;
    }

    private static String value(char conversion, Object argument) {
        return switch (conversion) {
            case 's' -> String.valueOf(argument);
            case 'd' -> Long.toString(((Number) argument).longValue());
            case 'x' -> hex(argument);
            case 'X' -> hex(argument).toUpperCase(Locale.ROOT);
            default -> throw new UnsupportedOperationException("%" + conversion);
        };
    }

    private static String hex(Object argument) {
        if (argument instanceof Byte number) {
            return Integer.toHexString(number & 0xff);
        }
        return argument instanceof Long number
                ? Long.toHexString(number)
                : Integer.toHexString(((Number) argument).intValue());
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
