package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.ScalarType;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;

/** A time or duration that is one integer on the wire: that integer, or ISO 8601 text. */
final class TimeForm extends IntegerForm {

    private static final int NANOS_PER_MILLI = 1_000_000;

    private final Kind kind;

    TimeForm(ScalarType type, Kind kind) {
        super(type);
        this.kind = kind;
    }

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        if (json.is(JsonToken.VALUE_NUMBER_FLOAT)) {
            // Jackson writes seconds with a fraction by default.
            throw Mismatch.invalid(
                    JsonWords.of(json.parser) + " is ambiguous: its unit is unknown; write a whole number of " + unit()
                            + ", or " + TimeText.describe(kind));
        }
        return super.tryEncode(json);
    }

    private String unit() {
        return switch (kind) {
            case EPOCH_MILLIS -> "milliseconds since 1970";
            case DURATION_MILLIS -> "milliseconds";
            case EPOCH_DAYS -> "days since 1970";
            default -> "nanoseconds since midnight";
        };
    }

    @Override
    boolean encodeText(String input, Encoding json) {
        String text = TimeText.normalize(input);
        try {
            if (encodeNumber(parse(text), json)) {
                return true;
            }
        } catch (DateTimeException e) {
            TimeText.rejectAmbiguous(kind, text);
            return false;
        } catch (ArithmeticException e) {
            // Reported below.
        }
        throw Mismatch.invalid(JsonWords.quote(text) + " is out of range for " + type.kafkaName() + " " + unit());
    }

    private long parse(String text) {
        return switch (kind) {
            case EPOCH_MILLIS -> {
                Instant instant = TimeText.parseInstant(text);
                requireWholeMillis(instant.get(ChronoField.NANO_OF_SECOND), text);
                yield instant.toEpochMilli();
            }
            case DURATION_MILLIS -> {
                Duration duration = Duration.parse(text);
                requireWholeMillis(duration.toNanosPart(), text);
                yield duration.toMillis();
            }
            case EPOCH_DAYS -> TimeText.parseDate(text).toEpochDay();
            default -> LocalTime.parse(text).toNanoOfDay();
        };
    }

    private static void requireWholeMillis(int nanos, String text) {
        if (nanos % NANOS_PER_MILLI != 0) {
            throw Mismatch.invalid(JsonWords.quote(text) + " would be truncated: the field holds whole milliseconds");
        }
    }

    @Override
    void check(long value) {
        if (!isValid(value)) {
            throw Mismatch.invalid(value + " is out of range for " + unit());
        }
    }

    private boolean isValid(long value) {
        return kind != Kind.TIME_NANOS || ChronoField.NANO_OF_DAY.range().isValidValue(value);
    }

    @Override
    void decode(Decoding bytes) {
        long value = read(bytes.in);
        if (bytes.isReadable && isValid(value)) {
            bytes.appendQuoted(format(value));
        } else {
            bytes.out.append(value);
        }
    }

    private String format(long value) {
        return switch (kind) {
            case EPOCH_MILLIS -> TimeText.formatMillis(value);
            case DURATION_MILLIS -> Duration.ofMillis(value).toString();
            case EPOCH_DAYS -> LocalDate.ofEpochDay(value).toString();
            default -> DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(value));
        };
    }

    @Override
    String expected() {
        return TimeText.describe(kind) + ", or an " + type.kafkaName() + " of " + unit();
    }
}
