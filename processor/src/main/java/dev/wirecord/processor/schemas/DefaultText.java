package dev.wirecord.processor.schemas;

import dev.wirecord.schema.ScalarType;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Defaults in the one spelling that we have, where Kafka's generator reads more. */
final class DefaultText {

    private static final Pattern OCTAL = Pattern.compile("[+-]?0[0-7]{1,20}");
    private static final Pattern PADDING = Pattern.compile("=+$");

    private DefaultText() {}

    /** The default of a field of that type; null where it has none. */
    static @Nullable String plain(ScalarType type, String text) {
        return switch (type) {
            // Null by default, whatever a schema says.
            case RECORDS -> null;
            case STRING -> JavaEscapes.read(text);
            case UUID -> PADDING.matcher(text).replaceFirst("");
            // Kafka's generator copies the digits into Java, where a zero before them makes a number octal.
            case INT8, INT16, UINT16, INT32, UINT32, INT64 ->
                OCTAL.matcher(text).matches() ? octal(text) : text;
            case BOOL, FLOAT64, BYTES -> text;
        };
    }

    private static String octal(String text) {
        try {
            return String.valueOf(Long.decode(text));
        } catch (NumberFormatException e) {
            // Too large for any type, which checks will report.
            return text;
        }
    }
}
