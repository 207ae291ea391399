package dev.wirecord.json.internal;

import dev.wirecord.codec.Conversions;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.ScalarType;
import java.time.DateTimeException;
import java.time.MonthDay;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Currency;

/** A string with the standard text of a value. It is stored as a codec would write it, and rejected if none could read it. */
final class StandardTextForm extends CheckedStringForm {

    private final Kind kind;

    StandardTextForm(Kind kind, boolean isCompact) {
        super(new StringForm(ScalarType.STRING, isCompact));
        this.kind = kind;
    }

    @Override
    boolean encodeText(String text, Encoding json) {
        try {
            return string.encodeText(normalize(text), json);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw Mismatch.of("a malformed string", expected());
        }
    }

    private String normalize(String text) {
        return switch (kind) {
            case CURRENCY -> Currency.getInstance(text).getCurrencyCode();
            case ZONE_ID -> ZoneId.of(text).getId();
            case ZONE_OFFSET -> ZoneOffset.of(text).getId();
            case YEAR_MONTH -> Conversions.toText(YearMonth.parse(text));
            case MONTH_DAY -> MonthDay.parse(text).toString();
            case PERIOD -> Period.parse(text).toString();
            default -> throw new IllegalStateException(kind + " has no standard text");
        };
    }

    @Override
    String expected() {
        return "a " + kind.typeName() + ", such as \"" + kind.example() + "\"";
    }
}
