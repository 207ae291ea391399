package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.NumberInput;
import dev.wirecord.codec.Conversions;
import dev.wirecord.io.Input;
import dev.wirecord.schema.ScalarType;
import java.io.IOException;
import java.util.regex.Pattern;

/** A float64, which may hold a {@code float}. What no JSON number can express is a string. */
final class FloatForm extends ScalarForm {

    private static final Pattern NUMBER = Pattern.compile("-?\\d++(?:\\.\\d++)?(?:[eE][+-]?\\d++)?");

    private final boolean isFloat32;

    FloatForm(boolean isFloat32) {
        super(ScalarType.FLOAT64);
        this.isFloat32 = isFloat32;
    }

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        if (!json.is(JsonToken.VALUE_NUMBER_FLOAT) && !json.is(JsonToken.VALUE_NUMBER_INT)) {
            return super.tryEncode(json);
        }
        double value = json.parser.getDoubleValue();
        // A tree can hold an infinite double. In text, it is an overflow.
        return (!Double.isInfinite(value) || json.parser.getText().endsWith("Infinity")) && encodeNumber(value, json);
    }

    @Override
    boolean encodeText(String text, Encoding json) {
        return switch (text) {
            case "NaN", "Infinity", "-Infinity" -> encodeNumber(Double.parseDouble(text), json);
            default -> false;
        };
    }

    @Override
    boolean encodeKey(String name, Encoding json) {
        if (!NUMBER.matcher(name).matches()) {
            return encodeText(name, json);
        }
        double value = Double.parseDouble(name);
        return Double.isFinite(value) && encodeNumber(value, json);
    }

    private boolean encodeNumber(double value, Encoding json) {
        try {
            json.out.putInteger(Long.BYTES, Double.doubleToRawLongBits(isFloat32 ? Conversions.toFloat(value) : value));
            return true;
        } catch (IllegalArgumentException e) {
            throw Mismatch.invalid(String.valueOf(e.getMessage()));
        }
    }

    @Override
    void decode(Decoding bytes) {
        double value = bytes.in.readFloat64();
        if (!Double.isFinite(value)) {
            bytes.appendQuoted(Double.toString(value));
            return;
        }
        if (isFloat32 && bytes.isReadable) {
            String text = Float.toString((float) value);
            // Readers round twice, to a double and then to a float, which changes a few values such as 7.038531E-26.
            if ((double) (float) NumberInput.parseDouble(text, /* useFastParser= */ true) == value) {
                bytes.out.append(text);
                return;
            }
        }
        bytes.needsValidation |= isFloat32;
        bytes.out.append(Double.toString(value));
    }

    @Override
    Object get(Input in) {
        return in.readFloat64();
    }

    @Override
    void put(BodyBuffer out, Object value) {
        out.putInteger(Long.BYTES, Double.doubleToRawLongBits((Double) value));
    }

    @Override
    String expected() {
        return JsonWords.of(type);
    }
}
