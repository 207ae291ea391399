package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.io.Input;
import dev.wirecord.schema.ScalarType;
import java.io.IOException;

/** An integer. Subclasses add a text form. */
class IntegerForm extends ScalarForm {

    private static final int MAX_CHARS = 20;

    private final IntegerRange range;
    private final int width;

    IntegerForm(ScalarType type) {
        super(type);
        this.range = IntegerRange.of(type).orElseThrow();
        this.width = type.size();
    }

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        if (!json.is(JsonToken.VALUE_NUMBER_INT)) {
            return super.tryEncode(json);
        }
        return isLong(json.parser) && encodeNumber(json.parser.getLongValue(), json);
    }

    /** Returns whether the current token is an integer that fits a long. */
    static boolean isLong(JsonParser parser) throws IOException {
        return parser.hasToken(JsonToken.VALUE_NUMBER_INT)
                && (parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER
                        || parser.getBigIntegerValue().bitLength() < Long.SIZE);
    }

    /** Encodes a number, and returns false if it is out of range. */
    final boolean encodeNumber(long value, Encoding json) {
        if (!range.contains(value)) {
            return false;
        }
        if (json.isStored) {
            check(value, json);
        }
        json.out.putInteger(width, value);
        return true;
    }

    /** Throws a {@link Mismatch} for a number that a codec would reject. */
    void check(long value, Encoding json) {}

    @Override
    boolean encodeText(String text, Encoding json) {
        return false;
    }

    @Override
    final boolean encodeKey(String name, Encoding json) {
        if (!isDecimal(name)) {
            return encodeText(name, json);
        }
        try {
            return encodeNumber(Long.parseLong(name), json);
        } catch (NumberFormatException e) {
            return false;
        }
    }

    static boolean isDecimal(String text) {
        for (int i = text.startsWith("-") ? 1 : 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return text.length() <= MAX_CHARS;
    }

    @Override
    void decode(Decoding bytes) {
        bytes.out.append(read(bytes.in));
    }

    final long read(Input in) {
        return switch (width) {
            case Byte.BYTES -> in.readInt8();
            case Short.BYTES -> type == ScalarType.INT16 ? in.readInt16() : in.readUint16();
            case Integer.BYTES -> type == ScalarType.INT32 ? in.readInt32() : in.readUint32();
            default -> in.readInt64();
        };
    }

    @Override
    final Object get(Input in) {
        return read(in);
    }

    @Override
    final void put(BodyBuffer out, Object value) {
        out.putInteger(width, ((Number) value).longValue());
    }

    @Override
    String expected() {
        return JsonWords.of(type);
    }
}
