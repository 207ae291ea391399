package dev.wirecord.explorer.input.log;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.literal.HexForm;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses a message printed by {@code wirecord proxy --trees}: fields on separate lines or comma-separated, and array
 * elements after hyphens. Indentation delimits structs.
 */
final class TreesText {

    private static final int STEP = 2;
    private static final String MARK = ":";

    private final String text;
    private final WrittenMessages messages;
    private int at;

    /** Reads a text from an index on. */
    TreesText(String text, int start, WrittenMessages messages) {
        this.text = text;
        this.at = start;
        this.messages = messages;
    }

    /** The fields of a struct that are on lines with that indent or a larger one, or up to a bracket. */
    FieldValues read(StructSchema struct, int indent) {
        Map<String, Object> values = new LinkedHashMap<>();
        while (true) {
            int next = skip(at, " ,\r\n");
            boolean isOver = column(next) < indent && text.lastIndexOf('\n', next - 1) >= at;
            FieldSchema field = isOver ? null : FieldText.field(struct, text, next, MARK);
            if (field == null || values.containsKey(field.name())) {
                return new FieldValues(values, Collections.emptySortedMap());
            }
            at = text.indexOf(MARK, next) + MARK.length();
            values.put(field.name(), value(field, field.type(), indent));
            skipDecodeError(text.substring(next, text.indexOf(MARK, next)));
        }
    }

    /** Skips the reason that follows consumer-protocol bytes that could not be decoded. */
    private void skipDecodeError(String field) {
        String label = field + "Error: ";
        int next = skip(at, " ,\r\n");
        if (text.startsWith(label + "\"not decoded as ", next)) {
            at = next + label.length();
            string();
        }
    }

    private int skip(int from, String letters) {
        int next = from;
        while (next < text.length() && letters.indexOf(text.charAt(next)) >= 0) {
            next++;
        }
        return next;
    }

    private int column(int index) {
        return index - text.lastIndexOf('\n', index - 1) - 1;
    }

    private @Nullable Object value(FieldSchema field, FieldType type, int indent) {
        at = skip(at, " ");
        boolean isBelow = at == text.length() || text.charAt(at) == '\n' || text.charAt(at) == '\r';
        if (!isBelow && type.canBeNull() && text.startsWith("null", at)) {
            at += "null".length();
            return null;
        }
        LogicalType logical = LogicalType.of(field);
        if (type instanceof ArrayType && logical.kind() == Kind.MAP && !hasElements(isBelow, indent)) {
            return map(field.struct(), isBelow, indent);
        }
        if (!isBelow && !(type instanceof ArrayType) && type != ScalarType.RECORDS && text.charAt(at) != '{') {
            return single(logical, type);
        }
        if (type instanceof StructSchema struct) {
            return isBelow ? read(struct, indent + STEP) : inBraces(struct);
        }
        if (type instanceof ArrayType array) {
            return isBelow ? below(field, array.element(), indent) : inBrackets(field, array.element());
        }
        if (type == ScalarType.RECORDS) {
            return records(isBelow, indent);
        }
        throw mistake("These bytes are shown only in decoded form, so the message is incomplete.");
    }

    /** Reads a value that is printed without braces: a scalar, or the Java value of a custom message's field. */
    private Object single(LogicalType logical, FieldType type) {
        Kind kind = logical.kind();
        int start = at;
        if (!logical.absent().isEmpty() && text.startsWith("null", at)) {
            at += "null".length();
            return FieldText.value((ScalarType) type, logical.absent());
        }
        if (kind == Kind.OPTIONAL) {
            FieldSchema inner = ((StructSchema) type).fields().get(0);
            return JavaValueText.struct(Collections.singletonMap(inner.name(), value(inner, inner.type(), 0)));
        }
        if (kind == Kind.FLOAT32) {
            double number = (Double) scalar(ScalarType.FLOAT64);
            float rounded = Float.intBitsToFloat(Float.floatToIntBits((float) number));
            return Float.toString(rounded).equals(text.substring(start, at)) ? (double) rounded : number;
        }
        if (JavaValueText.supports(kind)) {
            try {
                Object value = JavaValueText.parse(kind, word());
                return type instanceof ScalarType scalar ? FieldText.value(scalar, value.toString()) : value;
            } catch (IllegalArgumentException e) {
                // A tree shows the wire value if it is invalid for the Java type, and saved trees may show it
                // throughout.
                at = start;
            }
        }
        if (type instanceof ScalarType scalar) {
            return scalar(scalar);
        }
        throw mistake(JavaValueText.supports(kind) ? "Expected " + kind.keyword() + " here." : "Expected \"{\" here.");
    }

    private boolean hasElements(boolean isBelow, int indent) {
        return isBelow ? isElement(skip(at, " \r\n"), indent) : text.charAt(at) == '[';
    }

    /** Reads the {@code key: value} pairs of a map, in braces or on the following lines. */
    private List<Object> map(StructSchema entry, boolean isBelow, int indent) {
        if (!isBelow) {
            require('{');
        }
        FieldSchema key = entry.fields().get(0);
        FieldSchema value = entry.fields().get(1);
        List<Object> entries = new ArrayList<>();
        for (int next = skip(at, " ,\r\n");
                next < text.length() && (isBelow ? column(next) > indent : text.charAt(next) != '}');
                next = skip(at, " ,\r\n")) {
            at = next;
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put(key.name(), value(key, key.type(), indent + STEP));
            require(':');
            fields.put(value.name(), value(value, value.type(), indent + STEP));
            entries.add(JavaValueText.struct(fields));
        }
        if (!isBelow) {
            require('}');
        }
        return entries;
    }

    private FieldValues inBraces(StructSchema struct) {
        require('{');
        FieldValues values = read(struct, 0);
        at = skip(at, " ");
        require('}');
        return values;
    }

    private List<Object> inBrackets(FieldSchema field, FieldType element) {
        require('[');
        List<Object> values = new ArrayList<>();
        for (at = skip(at, " ,"); !text.startsWith("]", at); at = skip(at, " ,")) {
            values.add(value(field, element, 0));
        }
        at++;
        return values;
    }

    private List<Object> below(FieldSchema field, FieldType element, int indent) {
        List<Object> values = new ArrayList<>();
        for (int next = skip(at, " \r\n"); isElement(next, indent); next = skip(at, " \r\n")) {
            at = next + 1;
            values.add(
                    element instanceof StructSchema struct && !isWord(field, struct)
                            ? read(struct, indent + STEP)
                            : value(field, element, indent + STEP));
        }
        return values;
    }

    /** Returns whether the next element is printed as its Java value. An invalid one is printed as its fields. */
    private boolean isWord(FieldSchema field, StructSchema element) {
        return JavaValueText.supports(LogicalType.of(field).kind())
                && FieldText.field(element, text, skip(at, " "), MARK) == null;
    }

    private boolean isElement(int index, int indent) {
        return text.startsWith("- ", index) && column(index) == indent;
    }

    /** Records are shown one by one, without the headers of their batches. */
    private @Nullable ByteBuffer records(boolean isBelow, int indent) {
        if (!isBelow) {
            require('[');
            require(']');
            return ByteBuffer.allocate(0);
        }
        messages.note("The output of wirecord proxy has records without their batches, so they are shown as null.");
        for (int next = skip(at, " \r\n");
                next < text.length() && (column(next) > indent || isElement(next, indent));
                next = skip(at, " \r\n")) {
            int end = text.indexOf('\n', next);
            at = end < 0 ? text.length() : end;
        }
        return null;
    }

    private Object scalar(ScalarType type) {
        int start = at;
        try {
            return switch (type) {
                case BOOL, INT8, INT16, UINT16, INT32, UINT32, INT64, FLOAT64, UUID -> FieldText.value(type, word());
                case STRING -> string();
                case BYTES, RECORDS -> bytes();
            };
        } catch (IllegalArgumentException e) {
            at = start;
            throw mistake("Expected " + type.kafkaName() + " here.");
        }
    }

    /** A value without quotes; behind a number there may be what it stands for. */
    private String word() {
        int start = at;
        int end = start;
        boolean isInZone = false;
        while (!isEndOfValue(end, isInZone ? " ,}\r\n" : " ,]}\r\n")) {
            char c = text.charAt(end++);
            isInZone = c == '[' || (isInZone && c != ']');
        }
        at = end;
        while (!isEndOfValue(at, ",]}\r\n")) {
            at++;
        }
        return text.substring(start, end);
    }

    /** A map key ends at a colon, but a time contains colons. */
    private boolean isEndOfValue(int index, String delimiters) {
        return index == text.length()
                || delimiters.indexOf(text.charAt(index)) >= 0
                || text.startsWith(": ", index)
                || text.startsWith(":\n", index);
    }

    private String string() {
        require('"');
        StringBuilder string = new StringBuilder();
        while (at < text.length() && text.charAt(at) != '"') {
            char c = text.charAt(at++);
            if (c == '\\' && text.startsWith("u", at)) {
                c = (char) Integer.parseInt(text.substring(at + 1, Math.min(at + 5, text.length())), 16);
                at += 5;
            } else if (c == '\\' && at < text.length()) {
                c = text.charAt(at++);
            }
            string.append(c);
        }
        require('"');
        return string.toString();
    }

    private ByteBuffer bytes() {
        if (text.startsWith("\"", at)) {
            return ByteBuffer.wrap(string().getBytes(StandardCharsets.UTF_8));
        }
        int start = at;
        String digits = word();
        if (!digits.startsWith("0x") || digits.endsWith("...")) {
            at = start;
            throw mistake("Bytes are omitted here, so the message is incomplete.");
        }
        return ByteBuffer.wrap(HexForm.digits(digits, 2, digits.length()));
    }

    private void require(char expected) {
        if (at >= text.length() || text.charAt(at) != expected) {
            throw mistake("Expected \"" + expected + "\" here.");
        }
        at++;
    }

    private InputException mistake(String reason) {
        return InputException.at(text, Math.min(at, text.length()), reason);
    }
}
