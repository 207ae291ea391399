package dev.wirecord.json.internal;

import dev.wirecord.io.Input;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.type.Uuids;
import java.util.Base64;
import java.util.HexFormat;
import java.util.UUID;

/** A UUID: in base64, as Kafka's tools print it, or in hex with dashes. */
final class UuidForm extends ScalarForm {

    private static final int DASHED_LENGTH = 36;
    private static final int BASE64_LENGTH = 22;

    UuidForm() {
        super(ScalarType.UUID);
    }

    @Override
    boolean encodeText(String text, Encoding json) {
        try {
            if (isDashed(text)) {
                put(json.out, UUID.fromString(text));
                return true;
            }
            if (text.length() == BASE64_LENGTH || (text.length() == BASE64_LENGTH + 2 && text.endsWith("=="))) {
                byte[] bytes = Base64.getUrlDecoder().decode(text);
                json.out.put(bytes);
                return bytes.length == type.size();
            }
            return false;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    // UUID.fromString also accepts signs, other scripts' digits and groups of any length.
    private static boolean isDashed(String text) {
        if (text.length() != DASHED_LENGTH) {
            return false;
        }
        for (int i = 0; i < DASHED_LENGTH; i++) {
            char c = text.charAt(i);
            if ((i == 8 || i == 13 || i == 18 || i == 23) ? c != '-' : !HexFormat.isHexDigit(c)) {
                return false;
            }
        }
        return true;
    }

    @Override
    void decode(Decoding bytes) {
        UUID uuid = bytes.in.readUuid();
        bytes.appendQuoted(bytes.isReadable ? uuid.toString() : Uuids.toBase64(uuid));
    }

    @Override
    Object get(Input in) {
        return in.readUuid();
    }

    @Override
    void put(BodyBuffer out, Object value) {
        out.putInteger(Long.BYTES, ((UUID) value).getMostSignificantBits());
        out.putInteger(Long.BYTES, ((UUID) value).getLeastSignificantBits());
    }

    @Override
    String expected() {
        return JsonWords.of(type);
    }
}
