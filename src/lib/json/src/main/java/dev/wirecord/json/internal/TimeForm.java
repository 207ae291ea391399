package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.schema.ScalarType;
import java.io.IOException;
import java.time.DateTimeException;

/** A time or duration that is one integer on the wire: that integer, or ISO 8601 text. */
final class TimeForm extends IntegerForm {

    private final TimeFormat.OfInteger format;
    private final String unit;

    TimeForm(ScalarType type, TimeFormat.OfInteger format, String unit) {
        super(type);
        this.format = format;
        this.unit = unit;
    }

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        if (json.is(JsonToken.VALUE_NUMBER_FLOAT)) {
            // Jackson writes seconds with a fraction by default.
            throw Mismatch.invalid(
                    JsonWords.of(json.parser) + " is ambiguous: its unit is unknown; write a whole number of " + unit
                            + ", or " + format.syntax().description());
        }
        return super.tryEncode(json);
    }

    @Override
    boolean encodeText(String input, Encoding json) {
        String text = TimeText.normalize(input);
        try {
            if (encodeNumber(format.parser().applyAsLong(text), json)) {
                return true;
            }
        } catch (DateTimeException e) {
            TimeText.rejectAmbiguous(format.syntax(), text);
            return false;
        } catch (ArithmeticException e) {
            // Reported below.
        }
        throw Mismatch.invalid(JsonWords.quote(text) + " is out of range for " + type.kafkaName() + " " + unit);
    }

    @Override
    void check(long value, Encoding json) {
        if (!format.range().test(value)) {
            throw Mismatch.invalid(value + " is out of range for " + unit);
        }
    }

    @Override
    void decode(Decoding bytes) {
        long value = read(bytes.in);
        if (bytes.isReadable && format.range().test(value)) {
            bytes.appendQuoted(format.formatter().apply(value));
        } else {
            bytes.needsValidation = true;
            bytes.out.append(value);
        }
    }

    @Override
    String expected() {
        return format.syntax().description() + ", or an " + type.kafkaName() + " of " + unit;
    }
}
