package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.LogicalType.Unknown;
import dev.wirecord.logical.ValidValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An enum code, an error code or one of Kafka's enumerations: a number, a name, or for bits an array of names. */
final class EnumForm extends IntegerForm {

    private final Enumeration enumeration;
    private final boolean isClosed;
    private final boolean isOpen;

    /** Whether codecs read all unknown codes as one constant. */
    private final boolean hasFallback;

    /** The code of that constant, or null if it has none. */
    private final @Nullable Long fallbackCode;

    private final Map<String, Integer> codes = new HashMap<>();

    EnumForm(ScalarType type, Enumeration enumeration, FieldSchema field) {
        super(type);
        this.enumeration = enumeration;
        boolean isError = LogicalType.is(field, Kind.ERROR_CODE);
        this.isClosed = ValidValues.isClosedEnum(field);
        this.isOpen = LogicalType.of(field).unknown() == Unknown.PRESERVED;
        this.hasFallback = isError || ValidValues.hasFallback(field);
        this.fallbackCode = isError ? Long.valueOf(KafkaError.UNKNOWN_SERVER_ERROR.code()) : null;
        enumeration.names().forEach((code, name) -> codes.putIfAbsent(name, enumeration.isBits() ? 1 << code : code));
    }

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        if (!enumeration.isBits() || !json.is(JsonToken.START_ARRAY)) {
            return super.tryEncode(json);
        }
        int bits = 0;
        while (json.parser.nextToken() != JsonToken.END_ARRAY) {
            Integer bit = json.is(JsonToken.VALUE_STRING) ? code(json.parser.getText()) : null;
            if (bit == null) {
                return false;
            }
            bits |= bit;
        }
        return encodeNumber(bits, json);
    }

    @Override
    boolean encodeText(String text, Encoding json) {
        String unknown = isOpen ? OpenEnumText.unknownValue(text) : null;
        if (unknown != null && isDecimal(unknown)) {
            return encodeKey(unknown, json);
        }
        Integer code = code(text);
        return code != null && encodeNumber(code, json);
    }

    private @Nullable Integer code(String name) {
        Integer exact = codes.get(name);
        if (exact != null) {
            return exact;
        }
        List<String> similar = EnumNames.similar(enumeration.names().values(), name);
        if (similar.size() > 1) {
            throw Mismatch.invalid(JsonWords.quote(name) + " is ambiguous: it matches " + String.join(" and ", similar)
                    + ", which differ only in case");
        }
        return similar.isEmpty() ? null : codes.get(similar.get(0));
    }

    @Override
    void check(long value, Encoding json) {
        if ((isClosed || hasFallback) && !enumeration.names().containsKey((int) value)) {
            if (isClosed) {
                throw Mismatch.of("the unknown code " + value, names());
            }
            json.hasAmbiguousValues = true;
        }
    }

    @Override
    void decode(Decoding bytes) {
        long value = read(bytes.in);
        if (bytes.isCanonical) {
            boolean isReplaced = hasFallback && !enumeration.names().containsKey((int) value);
            bytes.appendQuoted(isReplaced ? String.valueOf(fallbackCode) : Long.toString(value));
        } else if (!bytes.enumNames) {
            bytes.out.append(value);
        } else if (enumeration.isBits()) {
            bytes.needsValidation = true;
            appendBits(value, bytes);
        } else {
            String name = enumeration.names().get((int) value);
            if (name == null) {
                bytes.needsValidation = true;
                bytes.out.append(value);
            } else {
                bytes.appendQuoted(name);
            }
        }
    }

    private void appendBits(long value, Decoding bytes) {
        List<String> names = enumeration.namesOf(value);
        if (!names.isEmpty()) {
            bytes.out.append("[\"").append(String.join("\",\"", names)).append("\"]");
        } else {
            bytes.out.append(value == 0 ? "[]" : Long.toString(value));
        }
    }

    @Override
    String expected() {
        return super.expected() + ", or " + (enumeration.fields().isEmpty() ? "the name of an error" : names());
    }

    private String names() {
        return String.join(", ", enumeration.names().values());
    }
}
