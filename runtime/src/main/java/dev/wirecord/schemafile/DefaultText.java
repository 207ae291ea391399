package dev.wirecord.schemafile;

import dev.wirecord.schema.ScalarType;
import java.util.Optional;
import java.util.regex.Pattern;

/** Defaults in the one spelling that we have, where Kafka's generator reads more. */
public final class DefaultText {

    private static final Pattern OCTAL = Pattern.compile("[+-]?0[0-7]{1,20}");
    private static final Pattern PADDING = Pattern.compile("=+$");

    private DefaultText() {}

    /** Returns the normalized default of a field of that type; empty if the type ignores defaults. */
    public static Optional<String> plain(ScalarType type, String text) {
        // Records are null by default, whatever a schema says.
        return type == ScalarType.RECORDS ? Optional.empty() : Optional.of(normalize(type, text));
    }

    private static String normalize(ScalarType type, String text) {
        return switch (type) {
            case STRING -> JavaEscapes.read(text);
            case UUID -> PADDING.matcher(text).replaceFirst("");
            // Kafka's generator copies the digits into Java, where a zero before them makes a number octal.
            case INT8, INT16, UINT16, INT32, UINT32, INT64 ->
                OCTAL.matcher(text).matches() ? octal(text) : text;
            case BOOL, FLOAT64, BYTES, RECORDS -> text;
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
