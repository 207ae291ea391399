package dev.wirecord.json.internal;

import dev.wirecord.io.Input;
import dev.wirecord.schema.ScalarType;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;

/** A string that is a URI. A stored value is validated, because no consumer could decode an invalid one. */
final class UriForm extends ScalarForm {

    private final StringForm string;

    UriForm(boolean isCompact) {
        super(ScalarType.STRING);
        this.string = new StringForm(ScalarType.STRING, isCompact, Set.of());
    }

    @Override
    boolean encodeText(String text, Encoding json) {
        try {
            return string.encodeText(json.isStored ? new URI(text).toString() : text, json);
        } catch (URISyntaxException e) {
            throw Mismatch.of("the string " + JsonWords.quote(text), expected() + ": " + e.getReason());
        }
    }

    @Override
    void decode(Decoding bytes) {
        string.decode(bytes);
    }

    @Override
    Object get(Input in) {
        return string.get(in);
    }

    @Override
    void put(BodyBuffer out, Object value) {
        string.put(out, value);
    }

    @Override
    String expected() {
        return "a URI";
    }
}
