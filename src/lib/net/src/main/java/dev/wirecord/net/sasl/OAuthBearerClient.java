package dev.wirecord.net.sasl;

import dev.wirecord.net.internal.DeferredSaslFailure;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.security.sasl.AuthenticationException;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** The OAUTHBEARER client (RFC 7628). */
final class OAuthBearerClient extends ClientMechanism implements DeferredSaslFailure {

    /** The bearer token syntax of RFC 6750. */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

    private static final Pattern REASON = Pattern.compile("\"(status|scope)\"\\s*:\\s*\"([^\"\\p{Cntrl}]+)\"");

    private static final Pattern EXTENSION_NAME = Pattern.compile("[A-Za-z]+");

    /** The RFC also allows an empty value, but brokers reject it. */
    private static final Pattern EXTENSION_VALUE = Pattern.compile("[ -~\\t\\r\\n]+");

    private static final String SEPARATOR = "\1";

    private final Supplier<String> token;
    private final String encodedExtensions;
    private boolean hasSent;
    private @Nullable String rejection;

    OAuthBearerClient(Supplier<String> token, String encodedExtensions) {
        super("OAUTHBEARER");
        this.token = token;
        this.encodedExtensions = encodedExtensions;
    }

    /** Validates and encodes extensions (section 3.1). Errors quote no invalid text, because it may be secret. */
    static String encodeExtensions(Map<String, String> extensions) {
        StringBuilder encoded = new StringBuilder();
        extensions.forEach((name, value) -> {
            if (!EXTENSION_NAME.matcher(name).matches() || name.equals("auth")) {
                throw new IllegalArgumentException(
                        "SASL extension names must consist of ASCII letters and must not be \"auth\"");
            }
            if (!EXTENSION_VALUE.matcher(value).matches()) {
                throw new IllegalArgumentException(
                        "SASL extension " + name + " must have a non-empty value of printable ASCII or whitespace");
            }
            encoded.append(name).append('=').append(value).append(SEPARATOR);
        });
        return encoded.toString();
    }

    @Override
    byte @Nullable [] answer(byte[] challenge) throws SaslException {
        if (!hasSent) {
            hasSent = true;
            return ("n,," + SEPARATOR + "auth=Bearer " + newToken() + SEPARATOR + encodedExtensions + SEPARATOR)
                    .getBytes(StandardCharsets.UTF_8);
        }
        throwIfRejected();
        if (challenge.length > 0) {
            rejection = reason(new String(challenge, StandardCharsets.UTF_8));
            // The broker fails the authentication only after this acknowledgement (section 3.2.3).
            return SEPARATOR.getBytes(StandardCharsets.UTF_8);
        }
        complete();
        return null;
    }

    @Override
    public void throwIfRejected() throws AuthenticationException {
        if (rejection != null) {
            throw new AuthenticationException("The broker rejected the token: " + rejection);
        }
    }

    private String newToken() throws SaslException {
        String value;
        try {
            value = token.get();
        } catch (RuntimeException e) {
            throw new SaslException("The token supplier failed: " + e.getMessage(), e);
        }
        if (value == null || !TOKEN.matcher(value).matches()) {
            throw new SaslException("The token supplier returned an invalid bearer token.");
        }
        return value;
    }

    /** Extracts only status and scope, because other fields might echo the token. */
    private static String reason(String json) {
        String reason =
                REASON.matcher(json).results().map(OAuthBearerClient::describe).collect(Collectors.joining(", "));
        return reason.isEmpty() ? "no reason was given." : reason + ".";
    }

    private static String describe(MatchResult field) {
        return field.group(1) + " " + field.group(2);
    }
}
