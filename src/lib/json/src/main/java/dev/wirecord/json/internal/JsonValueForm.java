package dev.wirecord.json.internal;

import dev.wirecord.logical.LogicalType.Kind;
import org.jspecify.annotations.Nullable;

/** An {@code AsJson} value as a string that contains its JSON. Input is normalized to the bytes that a codec writes. */
final class JsonValueForm extends CheckedStringForm {

    private final Kind kind;

    JsonValueForm(StringForm string, Kind kind) {
        super(string);
        this.kind = kind;
    }

    @Override
    boolean encodeText(String text, Encoding json) {
        return string.encodeText(JsonValueWriter.write(parse(text)), json);
    }

    private @Nullable Object parse(String text) {
        try {
            return switch (kind) {
                case JSON_OBJECT -> JsonValueReader.readObject(text);
                case JSON_ARRAY -> JsonValueReader.readArray(text);
                case JSON_NON_NULL -> JsonValueReader.readNonNull(text);
                default -> JsonValueReader.read(text);
            };
        } catch (IllegalArgumentException e) {
            throw Mismatch.of("the string " + JsonWords.quote(text), expected() + ": " + e.getMessage());
        }
    }

    @Override
    String expected() {
        return "a string that contains JSON, such as " + JsonWords.quote(kind.example());
    }
}
