package dev.wirecord.net.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses keys from Kafka's ScramFormatter, and the SCRAM client of kafka-clients. */
class StoredScramKeysTest {
    private static final String SCRAM = "SCRAM-SHA-256";

    @ParameterizedTest
    @ValueSource(strings = {SCRAM, "SCRAM-SHA-512"})
    void acceptsOnlyTheRightPassword(String mechanism) throws Exception {
        SaslUsers users = users(mechanism, formatter(mechanism).secureRandomBytes());
        assertEquals("alice", authenticate(users, mechanism, "alice", "secret"));
        assertEquals(
                assertThrows(SaslException.class, () -> authenticate(users, mechanism, "alice", "wrong"))
                        .toString(),
                assertThrows(SaslException.class, () -> authenticate(users, mechanism, "nobody", "secret"))
                        .toString());
    }

    @ParameterizedTest
    @ValueSource(ints = {16, 100})
    void anUnknownUserGetsAStableChallengeOfTheSameShape(int saltLength) throws Exception {
        SaslUsers users = users(SCRAM, new byte[saltLength]);
        for (String user : List.of("alice", "nobody")) {
            assertEquals(saltLength, challenge(users, user).salt().length);
            assertEquals(8192, challenge(users, user).iterations());
        }
        assertEquals(salt(users, "nobody"), salt(users, "nobody"));
        assertNotEquals(salt(users, "nobody"), salt(users, "other"));
    }

    @Test
    void decoysImitateKafkasSalts() throws Exception {
        SaslUsers users = users(SCRAM, formatter(SCRAM).secureRandomBytes());
        List<String> salts = List.of(salt(users, "nobody"), salt(users, "alice"), salt(users, "nobody"));
        salts.forEach(salt -> assertTrue(salt.matches("[0-9a-z]{20,26}"), salt));
        assertEquals(salts.get(0), salts.get(2));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 32 | 32 | 4096  | salt must not be empty
            8 | 32 | 64 | 4096  | storedKey and serverKey must both have 32 or 64 bytes, but had 32 and 64
            8 | 20 | 20 | 4096  | storedKey and serverKey must both have 32 or 64 bytes, but had 20 and 20
            8 | 32 | 32 | 4095  | iterations must be from 4096 to 16384, but was 4095
            8 | 64 | 64 | 16385 | iterations must be from 4096 to 16384, but was 16385
            """)
    void rejectsAnInvalidCredential(int salt, int storedKey, int serverKey, int iterations, String message) {
        assertEquals(
                message,
                assertThrows(
                                IllegalArgumentException.class,
                                () -> ScramCredential.of(
                                        new byte[salt], new byte[storedKey], new byte[serverKey], iterations))
                        .getMessage());
    }

    private static SaslUsers users(String mechanism, byte[] salt) throws Exception {
        ScramFormatter formatter = formatter(mechanism);
        var stored = formatter.generateCredential(salt, formatter.saltedPassword("secret", salt, 8192), 8192);
        ScramCredential credential = ScramCredential.of(salt, stored.storedKey(), stored.serverKey(), 8192);
        // Callers may wipe their copy.
        Arrays.fill(stored.storedKey(), (byte) 0);
        return SaslUsers.fromScramCredentials((user, name) ->
                user.equals("alice") && name.equals(mechanism) ? Optional.of(credential) : Optional.empty());
    }

    private static ScramFormatter formatter(String mechanism) throws Exception {
        return new ScramFormatter(ScramMechanism.forMechanismName(mechanism));
    }

    private static String authenticate(SaslUsers users, String mechanism, String user, String password)
            throws Exception {
        SaslServer server = users.newServer(mechanism);
        Logins.run(Logins.kafkaClient(mechanism, user, password), server);
        return server.getAuthorizationID();
    }

    private static ServerFirstMessage challenge(SaslUsers users, String user) throws SaslException {
        return new ServerFirstMessage(
                users.newServer(SCRAM).evaluateResponse(("n,,n=" + user + ",r=abc").getBytes(UTF_8)));
    }

    private static String salt(SaslUsers users, String user) throws SaslException {
        return new String(challenge(users, user).salt(), StandardCharsets.ISO_8859_1);
    }
}
