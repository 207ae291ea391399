package dev.wirecord.explorer.input.log;

import dev.wirecord.explain.FieldPaths;
import dev.wirecord.schema.DefaultValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Parses fields in a message's text: a name, a separator and a value. */
final class FieldText {

    private static final int DASHED_UUID_LENGTH = 36;

    private FieldText() {}

    /** The field whose name is at an index, with the mark behind it; null when there is none. */
    static @Nullable FieldSchema field(StructSchema struct, String text, int index, String mark) {
        for (FieldSchema field : struct.fields()) {
            String name = FieldPaths.component(field.name());
            if (text.startsWith(name, index) && text.startsWith(mark, index + name.length())) {
                return field;
            }
        }
        return null;
    }

    /**
     * The value of a word, which defaults in schemas have as well.
     *
     * @throws IllegalArgumentException when it is none of the type
     */
    static Object value(ScalarType type, String word) {
        if (word.isEmpty()) {
            throw new IllegalArgumentException("the value is empty");
        }
        if (type == ScalarType.UUID && word.length() == DASHED_UUID_LENGTH) {
            ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(word.replace("-", "")));
            if (bytes.remaining() == 2 * Long.BYTES) {
                return new UUID(bytes.getLong(), bytes.getLong());
            }
        }
        return DefaultValues.parse(type, word);
    }
}
