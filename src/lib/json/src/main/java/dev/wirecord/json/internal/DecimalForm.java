package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.codec.Conversions;
import dev.wirecord.io.Input;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A {@code BigDecimal}: a number or a string, with as many digits after the point as its scale. */
final class DecimalForm extends CompositeForm<BigDecimal> {

    // More than the digits of the largest decimal that a codec accepts. Parsing takes quadratic time.
    private static final int MAX_CHARS = 25_000;

    // Beyond these limits, parsers reject a number or read it as infinite.
    private static final int MAX_NUMBER_CHARS = 1000;
    private static final int MAX_NUMBER_EXPONENT = 308;

    private final BytesForm unscaled;
    private final boolean isInteger;

    DecimalForm(StructForm struct, List<ScalarForm> parts, boolean isInteger) {
        super(struct, parts);
        this.isInteger = isInteger;
        this.unscaled = (BytesForm) parts.get(1);
    }

    @Override
    @Nullable BigDecimal parse(JsonParser parser) throws IOException {
        try {
            if (parser.hasToken(JsonToken.VALUE_STRING)) {
                return parser.getTextLength() <= MAX_CHARS ? new BigDecimal(parser.getText()) : null;
            }
            return parser.currentToken().isNumeric() ? parser.getDecimalValue() : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    @Override
    void putValue(BigDecimal value, BodyBuffer out) {
        if (isInteger) {
            super.putValue(value, out);
        } else {
            out.putInteger(Integer.BYTES, value.scale());
            unscaled.encodeBytes(Conversions.toUnscaled(value), out);
        }
    }

    @Override
    void decode(Decoding bytes) {
        int offset = bytes.in.offset();
        if (!bytes.isReadable || !decodeSmall(bytes)) {
            bytes.in.moveTo(offset);
            super.decode(bytes);
        }
    }

    /** Appends a usual amount without creating a {@code BigDecimal}, and returns false for any other. */
    private boolean decodeSmall(Decoding bytes) {
        Input in = bytes.in;
        int scale = in.readInt32();
        int length = unscaled.readLength(in);
        if (scale < 0 || scale > DecimalText.MAX_PLAIN_SCALE || length == 0 || length >= Long.BYTES) {
            return false;
        }
        long value = in.readInt8();
        for (int i = 1; i < length; i++) {
            value = (value << Byte.SIZE) | (in.readInt8() & 0xff);
        }
        int bitLength = Long.SIZE - Long.numberOfLeadingZeros(value < 0 ? ~value : value);
        if (value == 0 || length != bitLength / Byte.SIZE + 1 || !struct.readEmptyTags(in)) {
            return false;
        }
        bytes.needsValidation |= isInteger && scale != 0;
        JsonBuffer out = value < 0 ? bytes.out.append('-') : bytes.out;
        int start = out.length;
        int digits = out.append(Math.abs(value)).length - start;
        if (scale >= digits) {
            out.insert(start, "0." + "0".repeat(scale - digits));
        } else if (scale > 0) {
            out.insertNearEnd(scale, '.');
        }
        return true;
    }

    @Override
    void append(BigDecimal value, Decoding bytes) {
        String text = DecimalText.of(value);
        if (text.length() > MAX_NUMBER_CHARS || value.precision() - value.scale() > MAX_NUMBER_EXPONENT) {
            bytes.appendQuoted(text);
        } else {
            bytes.out.append(text);
        }
    }

    @Override
    @SuppressWarnings("ByteBufferBackingArray") // it wraps a whole array
    BigDecimal fromParts(List<Object> parts) {
        return Conversions.toDecimal(((Long) parts.get(0)).intValue(), ((ByteBuffer) parts.get(1)).array());
    }

    @Override
    List<Object> toParts(BigDecimal value) {
        // First, because it rejects the scales and sizes for which the following would take long.
        byte[] bytes = Conversions.toUnscaled(value);
        if (!isInteger || value.scale() == 0) {
            return List.of((long) value.scale(), ByteBuffer.wrap(bytes));
        }
        if (value.remainder(BigDecimal.ONE).signum() != 0) {
            throw new IllegalArgumentException("a BigInteger must be a whole number");
        }
        return toParts(new BigDecimal(value.toBigInteger()));
    }

    @Override
    String expected() {
        return "a decimal such as 19.99 or \"19.99\", or an object with scale and unscaled";
    }
}
