package dev.wirecord.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.kafka.SaslAuthenticateRequestBuilder;
import dev.wirecord.kafka.SaslAuthenticateResponse;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.net.sasl.SaslUsers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionLifetimeTest {
    private final KafkaServerBuilder builder = KafkaServer.builder().sasl(SaslScript.USERS);

    @ParameterizedTest
    @CsvSource({"1, closed", "9223372036855, 0", "9223372036854775807, 0"})
    void isAnnouncedAndEnforcedWithoutOverflow(long millis, String afterAPause) throws Exception {
        try (KafkaServer server = SaslScript.start(builder.sessionLifetime(Duration.ofMillis(millis)))) {
            assertEquals(
                    Math.min(millis, Duration.ofDays(36_500).toMillis()),
                    announced(server, "PLAIN", SaslScript.plain("bob", SecureListeners.PASSWORD)));
            assertEquals(
                    0,
                    announced(server, "SCRAM-SHA-256", "n,,n=bob,r=nonce".getBytes(UTF_8)),
                    "only the last response has the lifetime");
            assertEquals("0 0 " + afterAPause, SaslScript.run(server.address(), "plain alice 5ms list"));
        }
    }

    private static long announced(KafkaServer server, String mechanism, byte[] token) throws IOException {
        try (RawClient client = new RawClient(server.address())) {
            client.add(1, new SaslHandshakeRequest(mechanism))
                    .add(
                            2,
                            new SaslAuthenticateRequestBuilder()
                                    .authBytes(ByteBuffer.wrap(token))
                                    .build())
                    .send()
                    .readCorrelationId();
            return client.read(2, SaslAuthenticateResponse.class).sessionLifetimeMs();
        }
    }

    @Test
    void aShortSessionCanBeRenewedMoreThanOnceASecond() throws Exception {
        try (KafkaServer server =
                builder.sessionLifetime(Duration.ofMillis(500)).start()) {
            assertEquals("0 0 0 0 0 0", SaslScript.run(server.address(), "plain alice plain alice plain alice"));
        }
    }

    @Test
    void reusingTheBuilderDoesNotChangeARunningServer() throws Exception {
        try (KafkaServer server = SaslScript.start(builder)) {
            builder.sasl(SaslUsers.of(Map.of())).sessionLifetime(Duration.ofMillis(1));
            assertEquals("0 0 0", SaslScript.run(server.address(), "plain alice 5ms list"));
        }
    }

    @Test
    void mustBeAtLeastOneMillisecond() {
        assertEquals(
                "sessionLifetime must be at least 1 ms, but was PT0S",
                assertThrows(IllegalArgumentException.class, () -> builder.sessionLifetime(Duration.ZERO))
                        .getMessage());
    }
}
