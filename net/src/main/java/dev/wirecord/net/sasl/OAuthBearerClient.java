package dev.wirecord.net.sasl;

import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.security.sasl.AuthenticationException;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** RFC 7628. */
final class OAuthBearerClient extends ClientMechanism {

    /** RFC 6750. */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

    private static final Pattern REASON = Pattern.compile("\"(status|scope)\"\\s*:\\s*\"([^\"\\p{Cntrl}]+)\"");

    private final Supplier<String> token;
    private boolean hasSent;

    OAuthBearerClient(Supplier<String> token) {
        super("OAUTHBEARER");
        this.token = token;
    }

    @Override
    byte @Nullable [] answer(byte[] challenge) throws SaslException {
        if (!hasSent) {
            hasSent = true;
            return ("n,,\1auth=Bearer " + newToken() + "\1\1").getBytes(StandardCharsets.UTF_8);
        }
        if (challenge.length > 0) {
            throw new AuthenticationException(
                    "The broker refuses the token: " + reason(new String(challenge, StandardCharsets.UTF_8)));
        }
        complete();
        return null;
    }

    private String newToken() throws SaslException {
        String value;
        try {
            value = token.get();
        } catch (RuntimeException e) {
            throw new SaslException("There is no token to log in with: " + e.getMessage(), e);
        }
        if (value == null || !TOKEN.matcher(value).matches()) {
            throw new SaslException(
                    "There is no token to log in with: what the supplier returns is not a bearer token.");
        }
        return value;
    }

    /** Only what the RFC has for it, as nobody knows what else a server repeats. */
    private static String reason(String json) {
        String reason =
                REASON.matcher(json).results().map(OAuthBearerClient::describe).collect(Collectors.joining(", "));
        return reason.isEmpty() ? "it does not say why." : reason + ".";
    }

    private static String describe(MatchResult field) {
        return field.group(1) + " " + field.group(2);
    }
}
