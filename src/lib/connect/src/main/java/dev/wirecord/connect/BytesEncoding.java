package dev.wirecord.connect;

import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/** The ways in which a source's string can stand for bytes. The string cannot tell: most hex is valid base64 too. */
enum BytesEncoding {
    BASE64,
    BASE64URL,
    HEX,
    UTF8;

    private static final Pattern WHITESPACE = Pattern.compile("\\s");

    /** Returns the value of the config that selects this encoding. */
    String configValue() {
        return name().toLowerCase(Locale.ROOT);
    }

    byte[] decode(String text) {
        try {
            return switch (this) {
                case BASE64 -> Base64.getDecoder().decode(withoutWhitespace(text));
                case BASE64URL -> Base64.getUrlDecoder().decode(withoutWhitespace(text));
                case HEX -> HexFormat.of().parseHex(text);
                case UTF8 ->
                    ScalarMappings.bytes(StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text)));
            };
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw new IllegalArgumentException(
                    "the string is not valid " + configValue() + ", which " + ConverterConfig.BYTES_ENCODING
                            + " specifies",
                    e);
        }
    }

    // Databases and MIME encoders wrap base64 after 76 characters.
    private static String withoutWhitespace(String text) {
        return WHITESPACE.matcher(text).replaceAll("");
    }
}
