package dev.wirecord.net.internal.relay;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslAuthenticateResponse;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.kafka.SaslHandshakeResponse;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/** Follows the SASL requests that pass through a gateway, to see an authentication succeed. Not thread-safe. */
final class ObservedAuthentication {

    /** The start of SCRAM's server-final-message after a success (RFC 5802). */
    private static final ByteBuffer SCRAM_VERIFIER = ByteBuffer.wrap("v=".getBytes(US_ASCII));

    /** Empty unless the broker has accepted the last handshake. */
    private String mechanism = "";

    private boolean hasSucceeded;
    private long startNanos;
    private long lifetimeNanos;

    void onHandshake(SaslHandshakeRequest request, SaslHandshakeResponse response) {
        mechanism = response.errorCode() == 0 ? request.mechanism() : "";
        hasSucceeded = false;
    }

    /** Takes a step in version 1 or later. Version 0 lacks the lifetime, so its success says nothing about a later time. */
    void onStep(SaslAuthenticateRequest request, SaslAuthenticateResponse response) {
        // An empty token only asks for the first challenge.
        if (response.errorCode() == 0 && request.authBytes().hasRemaining() && isFinal(response.authBytes())) {
            hasSucceeded = true;
            startNanos = System.nanoTime();
            lifetimeNanos = TimeUnit.MILLISECONDS.toNanos(response.sessionLifetimeMs());
        }
    }

    /** Recognizes the last challenge. An earlier step has no error either, so only the mechanism can tell them apart. */
    private boolean isFinal(ByteBuffer challenge) {
        return switch (mechanism) {
            case "PLAIN", "OAUTHBEARER" -> !challenge.hasRemaining();
            case "SCRAM-SHA-256", "SCRAM-SHA-512" -> challenge.mismatch(SCRAM_VERIFIER) == SCRAM_VERIFIER.remaining();
            default -> false;
        };
    }

    /** Returns whether an authentication has succeeded, and its session has not expired. */
    boolean isCurrent() {
        return hasSucceeded && (lifetimeNanos <= 0 || System.nanoTime() - startNanos < lifetimeNanos);
    }
}
