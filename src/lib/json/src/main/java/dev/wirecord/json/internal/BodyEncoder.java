package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Converts JSON to the bytes of a message. It accepts wire values and the readable forms of Java types. Immutable and
 * thread-safe.
 *
 * <p>All methods throw {@link JsonTextException} for a syntax error, {@link JsonMismatchException} for JSON that does not
 * match the message, and {@link UnsupportedVersionException} for a version that the message lacks.
 */
public final class BodyEncoder {

    private final MessageForms forms;
    private final MissingFields missing;

    /**
     * An encoded message.
     *
     * @param dropped the {@code ignorable} fields that have a value in the JSON, but are not in the version
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or hashed
    public record Body(byte[] bytes, Set<FieldSchema> dropped) {}

    public BodyEncoder(MessageForms forms, MissingFields missing) {
        this.forms = forms;
        this.missing = missing;
    }

    /** Encodes a body. Sets and maps keep their order, and what only a codec rejects, such as two sealed cases, passes. */
    public Body encode(JsonSource json, int version) {
        try {
            return attempt(json, version, /* isStored= */ false);
        } catch (Mismatch e) {
            throw e.toException(forms.schema(), version, json.tree());
        }
    }

    /**
     * Encodes a value as a serializer with this range does: validated, with sorted sets and maps, and with the int16 prefix
     * of the lowest version that loses nothing.
     */
    public byte[] encodeStored(JsonSource json, Versions range) {
        Versions versions = usable(range);
        List<Body> lossy = new ArrayList<>();
        for (int version = versions.lowest(); version <= versions.highest(); version++) {
            try {
                Body body = attempt(json, version, /* isStored= */ true);
                if (body.dropped().isEmpty()) {
                    return body.bytes();
                }
                lossy.add(body);
            } catch (Mismatch e) {
                if (version == versions.highest() && lossy.isEmpty()) {
                    throw e.toException(forms.schema(), version, json.tree());
                }
            }
        }
        // A value that the highest version drops too must not raise the version, which would lock out old readers.
        Set<FieldSchema> unavoidable = lossy.get(lossy.size() - 1).dropped();
        return lossy.stream()
                .filter(body -> unavoidable.containsAll(body.dropped()))
                .findFirst()
                .orElseThrow()
                .bytes();
    }

    private Versions usable(Versions range) {
        Versions all = forms.schema().versions();
        // Clipping the start would silently change the bytes of every value.
        if (range.isNone() || !all.contains(range.lowest()) || !(range.isOpen() || all.contains(range))) {
            throw new UnsupportedVersionException(forms.schema().name() + " does not support the version range " + range
                    + ": it has versions " + all);
        }
        return range.intersect(all);
    }

    private Body attempt(JsonSource json, int version, boolean isStored) {
        StructForm body = forms.body(version);
        BodyBuffer out = new BodyBuffer(json.sizeHint);
        if (isStored) {
            out.putInteger(Short.BYTES, version);
        }
        try (JsonParser parser = json.parser()) {
            Encoding encoding = new Encoding(parser, out, missing, isStored);
            parser.nextToken();
            body.encode(encoding);
            if (parser.nextToken() != null) {
                throw encoding.mismatch("the end of the text");
            }
            return new Body(out.toByteArray(), encoding.dropped);
        } catch (IOException e) {
            // Parsing the tree fails too, and gives the syntax error its position.
            throw Mismatch.invalid(String.valueOf(e.getMessage()));
        }
    }
}
