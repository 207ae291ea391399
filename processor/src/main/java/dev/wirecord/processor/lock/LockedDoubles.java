package dev.wirecord.processor.lock;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Gives the doubles of a lock the digits that {@link LockedLayouts#text} prints, so that they can be compared as text. A lock
 * that was written on JDK 17 has other digits for some values, such as 1.9999999999999998E23 for 2e23.
 */
final class LockedDoubles {

    /** No other value has this form, because strings are quoted. */
    private static final Pattern DOUBLE = Pattern.compile("-?\\d+\\.\\d+(?:E-?\\d+)?");

    private LockedDoubles() {}

    /** Returns the fields with normalized default, absent and missing values, at every depth. */
    static List<LockedField> normalize(List<LockedField> fields) {
        return fields.stream().map(LockedDoubles::normalize).toList();
    }

    private static LockedField normalize(LockedField field) {
        LockedMeaning meaning = field.meaning();
        return new LockedField(
                field.name(),
                field.type(),
                field.versions(),
                field.tag(),
                field.tagged(),
                field.nullable(),
                field.flexible(),
                normalize(field.defaultText()),
                new LockedMeaning(
                        meaning.kind(),
                        meaning.codes(),
                        meaning.names(),
                        meaning.reserved(),
                        meaning.fallback(),
                        normalize(meaning.absent())),
                field.facts().withMissing(normalize(field.facts().missing())),
                normalize(field.fields()));
    }

    private static String normalize(String value) {
        return DOUBLE.matcher(value).matches() ? LockedLayouts.text(Double.parseDouble(value)) : value;
    }
}
