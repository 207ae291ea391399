package dev.wirecord.explorer.input.log;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.text.ByteList;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses the {@code toString()} output of the Java clients, such as {@code MetadataRequestData(topics=[],
 * allowAutoTopicCreation=true)}. Quotes in strings are not escaped, so a string ends at the first quote that is
 * followed by the next field or a bracket.
 */
final class DataText {

    private static final String SEPARATOR = ", ";
    private static final String MARK = "=";

    private final String text;
    private final int end;
    private final WrittenMessages messages;
    private int at;

    DataText(String text, int start, int end, WrittenMessages messages) {
        this.text = text;
        this.at = start;
        this.end = end;
        this.messages = messages;
    }

    /** The values of a struct, from its name on. */
    FieldValues read(StructSchema struct) {
        int open = text.indexOf('(', at);
        if (open < 0 || open >= end) {
            throw mistake("a message");
        }
        at = open + 1;
        Map<String, Object> values = new LinkedHashMap<>();
        while (!takes(")")) {
            if (!values.isEmpty()) {
                require(SEPARATOR);
            }
            FieldSchema field = field(struct);
            values.put(field.name(), value(field.type(), struct));
        }
        return new FieldValues(values, Collections.emptySortedMap());
    }

    private FieldSchema field(StructSchema struct) {
        FieldSchema field = FieldText.field(struct, text, at, MARK);
        if (field == null) {
            throw mistake("a field of " + struct.name());
        }
        at = text.indexOf(MARK, at) + MARK.length();
        return field;
    }

    private @Nullable Object value(FieldType type, StructSchema around) {
        if (type.canBeNull() && takes("null")) {
            return null;
        }
        if (type instanceof StructSchema struct) {
            return read(struct);
        }
        if (type instanceof ArrayType array) {
            return array(array.element(), around);
        }
        return scalar((ScalarType) type, around);
    }

    private List<Object> array(FieldType element, StructSchema around) {
        require("[");
        List<Object> values = new ArrayList<>();
        while (!takes("]")) {
            if (!values.isEmpty()) {
                require(SEPARATOR);
                if (element == ScalarType.STRING) {
                    messages.note("The log separates names with commas, so names are assumed to contain none.");
                }
            }
            values.add(element == ScalarType.STRING ? word() : value(element, around));
        }
        return values;
    }

    private @Nullable Object scalar(ScalarType type, StructSchema around) {
        int start = at;
        try {
            return switch (type) {
                case BOOL, INT8, INT16, UINT16, INT32, UINT32, INT64, FLOAT64, UUID -> FieldText.value(type, word());
                case STRING -> string(around);
                case BYTES -> bytes();
                case RECORDS -> records();
            };
        } catch (IllegalArgumentException e) {
            at = start;
            throw mistake(type.kafkaName());
        }
    }

    /** Everything up to the end of a value that has no quotes. */
    private String word() {
        int start = at;
        while (at < end && !text.startsWith(SEPARATOR, at) && ")]".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        return text.substring(start, at);
    }

    private String string(StructSchema around) {
        require("'");
        int start = at;
        while (at < end && !(text.charAt(at) == '\'' && isEnd(around))) {
            at++;
        }
        String string = text.substring(start, at);
        require("'");
        return string;
    }

    private boolean isEnd(StructSchema around) {
        return text.startsWith(")", at + 1)
                || (text.startsWith(SEPARATOR, at + 1)
                        && FieldText.field(around, text, at + 1 + SEPARATOR.length(), MARK) != null);
    }

    private ByteBuffer bytes() {
        if (!text.startsWith("[", at)) {
            throw mistake("bytes, which the log omits");
        }
        at++;
        ByteList bytes = new ByteList();
        while (!takes("]")) {
            if (bytes.size() > 0) {
                require(SEPARATOR);
            }
            bytes.add(Byte.parseByte(word()));
        }
        return ByteBuffer.wrap(bytes.toArray());
    }

    /** Skips a records field and returns null, because the log has only a summary such as {@code MemoryRecords(size=73, ...)}. */
    private @Nullable ByteBuffer records() {
        messages.note("The log has only the size of record batches, so they are shown as null.");
        int depth = 0;
        while (at < end && (depth > 0 || (!text.startsWith(SEPARATOR, at) && ")]".indexOf(text.charAt(at)) < 0))) {
            char c = text.charAt(at++);
            depth += "([".indexOf(c) >= 0 ? 1 : ")]".indexOf(c) >= 0 ? -1 : 0;
        }
        return null;
    }

    private boolean takes(String expected) {
        boolean isThere = text.startsWith(expected, at) && at + expected.length() <= end;
        at += isThere ? expected.length() : 0;
        return isThere;
    }

    private void require(String expected) {
        if (!takes(expected)) {
            throw mistake("\"" + expected + "\"");
        }
    }

    private InputException mistake(String expected) {
        return InputException.at(
                text, Math.min(at, end), "The logged message is incomplete: expected " + expected + ".");
    }
}
