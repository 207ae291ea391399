package dev.wirecord.json.internal;

import dev.wirecord.schema.ScalarType;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A string that is a URI. A stored value is validated, because no consumer could decode an invalid one. */
final class UriForm extends CheckedStringForm {

    private static final Pattern ESCAPE = Pattern.compile("%\\p{XDigit}{2}");

    UriForm(boolean isCompact) {
        super(new StringForm(ScalarType.STRING, isCompact));
    }

    @Override
    boolean encodeText(String text, Encoding json) {
        json.hasAmbiguousValues = true;
        try {
            return string.encodeText(json.isStored ? new URI(text).toString() : text, json);
        } catch (URISyntaxException e) {
            // Without the text, which can contain a password or a token.
            throw Mismatch.of("a malformed string", expected() + ": " + e.getReason() + " at index " + e.getIndex());
        }
    }

    @Override
    void decode(Decoding bytes) {
        if (bytes.isCanonical) {
            JsonStrings.append(bytes.out, canonical(URI.create(string.get(bytes.in))));
        } else {
            super.decode(bytes);
        }
    }

    /** Returns a text that two URIs share exactly if they are equal. Unlike a URI, it is cheap to look up in any set. */
    private static String canonical(URI uri) {
        String scheme = uri.getScheme() == null ? "" : uri.getScheme().toLowerCase(Locale.ROOT);
        String authority = uri.getHost() == null
                ? part(uri.getRawAuthority())
                : part(uri.getRawUserInfo()) + part(uri.getHost().toLowerCase(Locale.ROOT)) + " " + uri.getPort();
        String rest = uri.isOpaque()
                ? part(uri.getRawSchemeSpecificPart())
                : authority + part(uri.getRawPath()) + part(uri.getRawQuery());
        return ESCAPE.matcher(scheme + rest + part(uri.getRawFragment()))
                .replaceAll(escape -> escape.group().toLowerCase(Locale.ROOT));
    }

    // A URI contains no spaces.
    private static String part(@Nullable String text) {
        return text == null ? " " : " =" + text;
    }

    @Override
    String expected() {
        return "a URI";
    }
}
