package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A time that is a struct on the wire: ISO 8601 text. */
final class DateTimeForm<V> extends CompositeForm<V> {

    private final TimeFormat.OfStruct<V> format;

    DateTimeForm(StructForm struct, List<ScalarForm> parts, TimeFormat.OfStruct<V> format) {
        super(struct, parts);
        this.format = format;
    }

    @Override
    @Nullable V parse(JsonParser parser) throws IOException {
        if (parser.currentToken().isNumeric()) {
            throw Mismatch.invalid(JsonWords.of(parser) + " is ambiguous: its unit is unknown; write "
                    + format.syntax().description());
        }
        if (!parser.hasToken(JsonToken.VALUE_STRING)) {
            return null;
        }
        String text = TimeText.normalize(parser.getText());
        try {
            return format.parser().apply(text);
        } catch (DateTimeException e) {
            TimeText.rejectAmbiguous(format.syntax(), text);
            return null;
        }
    }

    @Override
    void append(V value, Decoding bytes) {
        bytes.appendQuoted(format.formatter().apply(value));
    }

    @Override
    V fromParts(List<Object> parts) {
        return format.fromParts().apply(parts);
    }

    @Override
    List<Object> toParts(V value) {
        return format.toParts().apply(value);
    }

    @Override
    String expected() {
        return format.syntax().description() + ", or an object with seconds and nanos";
    }
}
