package dev.wirecord.net;

import static dev.wirecord.net.SecureListeners.PASSWORD;
import static dev.wirecord.net.SecureListeners.USER;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.kafka.ListGroupsRequest;
import dev.wirecord.kafka.ListGroupsResponseBuilder;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.security.sasl.SaslClient;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Authentication with raw tokens. The expected behaviour is that of a Kafka 4.4 broker. */
@Tag("slow")
class SaslHandshakeV0Test {

    private static final SaslUsers USERS = SaslUsers.of(Map.of(USER, PASSWORD));
    private static final String PLAIN_TOKEN = "\0" + USER + "\0" + PASSWORD;
    private static final String SCRAM = "SCRAM-SHA-256";

    @Test
    void serverAuthenticatesAndRecordsNoToken(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("server");
        try (KafkaServer server = KafkaServer.builder().sasl(USERS).start()) {
            server.on(ListGroupsRequest.class).answer(request -> new ListGroupsResponseBuilder().build());
            server.record(file);
            assertBehavesLikeABroker(server.address());
        }
        assertRedacted(file);
    }

    @Test
    void mockAndProxyAuthenticateAndRecordNoToken(@TempDir Path directory) throws IOException {
        try (MockBroker mock = MockBroker.builder().sasl(USERS).start();
                KafkaProxy proxy = KafkaProxy.to(mock.address())) {
            mock.record(directory.resolve("mock"));
            proxy.record(directory.resolve("proxy"));
            assertBehavesLikeABroker(mock.address());
            assertBehavesLikeABroker(proxy.address());
        }
        assertRedacted(directory.resolve("mock"));
        assertRedacted(directory.resolve("proxy"));
    }

    static void assertBehavesLikeABroker(String address) throws IOException {
        assertAuthenticates(address, SaslLogin.plain(USER, PASSWORD));
        assertAuthenticates(address, SaslLogin.scramSha256(USER, PASSWORD));
        assertAcceptsAPipelinedTokenWithAuthzid(address);
        assertRejectsToken(address, 0, PLAIN_TOKEN + "?");
        assertRejectsToken(address, 0, "");
        assertRejectsToken(address, 1, PLAIN_TOKEN);
        assertRejectsSaslAuthenticate(address, "PLAIN", PLAIN_TOKEN);
        assertRejectsSaslAuthenticate(address, SCRAM, "n,,n=" + USER + ",r=nonce");
        assertRejectsATokenWithoutHandshake(address);
        assertRejectsAnUnsupportedMechanism(address, 0);
        assertRejectsAnUnsupportedMechanism(address, 1);
    }

    private static void assertAuthenticates(String address, SaslLogin login) throws IOException {
        SaslClient sasl = login.newClient("localhost");
        try (RawSaslClient client = new RawSaslClient(address)) {
            client.sendHandshake(0, sasl.getMechanismName());
            assertEquals(0, client.readErrorCode());
            byte[] token = sasl.evaluateChallenge(new byte[0]);
            while (token != null) {
                client.send(token);
                byte[] challenge = client.read().orElseThrow();
                token = sasl.isComplete() ? null : sasl.evaluateChallenge(challenge);
            }
            client.sendRequest(0, new ListGroupsRequestData());
            assertEquals(0, client.readErrorCode());
        }
    }

    private static void assertAcceptsAPipelinedTokenWithAuthzid(String address) throws IOException {
        try (RawSaslClient client = new RawSaslClient(address)) {
            client.sendHandshake(0, "PLAIN");
            client.send((USER + PLAIN_TOKEN).getBytes(UTF_8));
            client.sendRequest(0, new ListGroupsRequestData());
            assertEquals(0, client.readErrorCode());
            assertEquals(0, client.read().orElseThrow().length);
            assertEquals(0, client.readErrorCode());
        }
    }

    private static void assertRejectsToken(String address, int handshakeVersion, String token) throws IOException {
        try (RawSaslClient client = new RawSaslClient(address)) {
            client.sendHandshake(handshakeVersion, "PLAIN");
            assertEquals(0, client.readErrorCode());
            client.send(token.getBytes(UTF_8));
            assertTrue(client.read().isEmpty());
        }
    }

    private static void assertRejectsSaslAuthenticate(String address, String mechanism, String token)
            throws IOException {
        try (RawSaslClient client = new RawSaslClient(address)) {
            client.sendHandshake(0, mechanism);
            assertEquals(0, client.readErrorCode());
            client.sendRequest(0, new SaslAuthenticateRequestData().setAuthBytes(token.getBytes(UTF_8)));
            assertTrue(client.read().isEmpty());
        }
    }

    private static void assertRejectsATokenWithoutHandshake(String address) throws IOException {
        try (RawSaslClient client = new RawSaslClient(address)) {
            client.send(PLAIN_TOKEN.getBytes(UTF_8));
            assertTrue(client.read().isEmpty());
        }
    }

    private static void assertRejectsAnUnsupportedMechanism(String address, int handshakeVersion) throws IOException {
        try (RawSaslClient client = new RawSaslClient(address)) {
            client.sendHandshake(handshakeVersion, "CRAM-MD5");
            assertEquals(Errors.UNSUPPORTED_SASL_MECHANISM.code(), client.readErrorCode());
            assertTrue(client.read().isEmpty());
        }
    }

    private static void assertRedacted(Path recording) throws IOException {
        String content = Files.readString(recording, ISO_8859_1);
        assertTrue(content.contains(SCRAM), "handshakes are recorded");
        for (String tokenPart : List.of(PASSWORD, USER, "c=biws", ",i=4096")) {
            assertFalse(content.contains(tokenPart), tokenPart);
        }
    }
}
