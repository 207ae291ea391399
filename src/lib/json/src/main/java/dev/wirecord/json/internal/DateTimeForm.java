package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.codec.TimeConversions;
import dev.wirecord.logical.LogicalType.Kind;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An exact instant, or a local, offset or zoned date and time: ISO 8601 text. */
final class DateTimeForm extends CompositeForm<TemporalAccessor> {

    private final Kind kind;

    DateTimeForm(StructForm struct, List<ScalarForm> parts, Kind kind) {
        super(struct, parts);
        this.kind = kind;
    }

    @Override
    @Nullable TemporalAccessor parse(JsonParser parser) throws IOException {
        if (parser.currentToken().isNumeric()) {
            throw Mismatch.invalid(
                    JsonWords.of(parser) + " is ambiguous: its unit is unknown; write " + TimeText.describe(kind));
        }
        if (!parser.hasToken(JsonToken.VALUE_STRING)) {
            return null;
        }
        String text = TimeText.normalize(parser.getText());
        try {
            return switch (kind) {
                case INSTANT -> TimeText.parseInstant(text);
                case LOCAL_DATE_TIME -> LocalDateTime.parse(text);
                case OFFSET_DATE_TIME -> OffsetDateTime.parse(text);
                default -> TimeText.parseZoned(text);
            };
        } catch (DateTimeException e) {
            TimeText.rejectAmbiguous(kind, text);
            return null;
        }
    }

    @Override
    void append(TemporalAccessor value, Decoding bytes) {
        // Unlike toString, these formats always have seconds, as RFC 3339 requires.
        DateTimeFormatter format = switch (kind) {
            case INSTANT -> DateTimeFormatter.ISO_INSTANT;
            case LOCAL_DATE_TIME -> DateTimeFormatter.ISO_LOCAL_DATE_TIME;
            case OFFSET_DATE_TIME -> DateTimeFormatter.ISO_OFFSET_DATE_TIME;
            default -> DateTimeFormatter.ISO_ZONED_DATE_TIME;
        };
        bytes.appendQuoted(format.format(value));
    }

    @Override
    TemporalAccessor fromParts(List<Object> parts) {
        long seconds = (Long) parts.get(0);
        int nanos = ((Long) parts.get(1)).intValue();
        return switch (kind) {
            case INSTANT -> TimeConversions.toInstant(seconds, nanos);
            case LOCAL_DATE_TIME -> TimeConversions.toLocalDateTime(seconds, nanos);
            case OFFSET_DATE_TIME -> TimeConversions.toOffsetDateTime(seconds, nanos, ((Long) parts.get(2)).intValue());
            default -> TimeConversions.toZonedDateTime(seconds, nanos, (String) parts.get(2));
        };
    }

    @Override
    List<Object> toParts(TemporalAccessor value) {
        long nanos = value.getLong(ChronoField.NANO_OF_SECOND);
        if (value instanceof LocalDateTime local) {
            return List.of(local.toEpochSecond(ZoneOffset.UTC), nanos);
        }
        long seconds = value.getLong(ChronoField.INSTANT_SECONDS);
        if (value instanceof ZonedDateTime zoned) {
            return List.of(seconds, nanos, TimeConversions.zoneId(zoned));
        }
        return value instanceof OffsetDateTime
                ? List.of(seconds, nanos, value.getLong(ChronoField.OFFSET_SECONDS))
                : List.of(seconds, nanos);
    }

    @Override
    String expected() {
        return TimeText.describe(kind) + ", or an object with seconds and nanos";
    }
}
