package dev.wirecord.net;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;

/**
 * A token for OAUTHBEARER that nobody signed (RFC 7519, section 6), which brokers take in tests.
 *
 * @param text the token
 * @param end when it expires
 */
record TestToken(String text, Instant end) {

    static final Duration LIFETIME = Duration.ofSeconds(2);

    /** What a program leaves for the way to the broker. */
    private static final Duration RESERVE = Duration.ofMillis(100);

    static TestToken create() {
        Instant now = Instant.now();
        Instant end = now.plus(LIFETIME);
        String claims = "{\"sub\":\"alice\",\"iat\":" + seconds(now) + ",\"exp\":" + seconds(end) + "}";
        return new TestToken(encode("{\"alg\":\"none\"}") + "." + encode(claims) + ".", end);
    }

    private static String seconds(Instant time) {
        return time.getEpochSecond() + "." + String.format("%03d", time.getNano() / 1_000_000);
    }

    private static String encode(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }

    boolean isUsable() {
        return Instant.now().plus(RESERVE).isBefore(end);
    }
}
