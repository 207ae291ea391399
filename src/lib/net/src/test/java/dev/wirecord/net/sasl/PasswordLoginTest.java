package dev.wirecord.net.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.security.sasl.AuthenticationException;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins with a user name and a password, between our two sides and with kafka-clients at either end. */
class PasswordLoginTest {

    private static final String PLAIN = "PLAIN";
    private static final String SCRAM_256 = "SCRAM-SHA-256";
    private static final String SCRAM_512 = "SCRAM-SHA-512";

    private static final String REFUSAL = "Invalid user name or password.";

    /** The last password is one that SASLprep would change: a superscript, an ellipsis, an accent by itself. */
    private static final Map<String, String> USERS = Map.of(
            "alice", "alice's secret",
            "a=b,c", "p=2C,=3D",
            "=2C=3D", "gr\u00fc\u00dfe \u4f60\u597d \ud83d\udd11",
            "d d", "m\u00b2\u2026e\u0301\u00a0");

    private final SaslUsers users = SaslUsers.of(USERS);

    @ParameterizedTest
    @ValueSource(strings = {PLAIN, SCRAM_256, SCRAM_512})
    void usersLogIn(String mechanism) throws Exception {
        for (Map.Entry<String, String> entry : USERS.entrySet()) {
            String user = entry.getKey();
            String password = entry.getValue();
            logIn(Logins.client(mechanism, user, password), users.newServer(mechanism), user);
            logIn(Logins.client(mechanism, user, password), Logins.kafkaServer(mechanism, user, password), user);
            logIn(Logins.kafkaClient(mechanism, user, password), users.newServer(mechanism), user);
        }
    }

    private static void logIn(SaslClient client, SaslServer server, String user) throws SaslException {
        Logins.run(client, server);
        assertTrue(client.isComplete());
        assertTrue(server.isComplete());
        assertEquals(user, server.getAuthorizationID());
        assertEquals(server.getMechanismName(), client.getMechanismName());
    }

    @ParameterizedTest
    @ValueSource(strings = {PLAIN, SCRAM_256, SCRAM_512})
    void strangersAreRefusedWithoutAReason(String mechanism) throws Exception {
        for (String user : new String[] {"alice", "mallory"}) {
            for (SaslClient client : new SaslClient[] {
                Logins.client(mechanism, user, "wrong"), Logins.kafkaClient(mechanism, user, "wrong")
            }) {
                SaslServer server = users.newServer(mechanism);
                SaslException refusal = assertThrows(AuthenticationException.class, () -> Logins.run(client, server));
                assertEquals(REFUSAL, refusal.getMessage());
                assertFalse(server.isComplete());
                assertThrows(IllegalStateException.class, server::getAuthorizationID);
                assertThrows(IllegalStateException.class, () -> server.evaluateResponse(new byte[0]));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {PLAIN, SCRAM_256, SCRAM_512})
    void brokersRefuseAWrongPassword(String mechanism) throws Exception {
        SaslServer broker = Logins.kafkaServer(mechanism, "alice", "alice's secret");
        SaslClient client = Logins.client(mechanism, "alice", "wrong");
        Exception refusal = assertThrows(Exception.class, () -> Logins.run(client, broker));
        assertTrue(refusal instanceof SaslException || refusal instanceof SaslAuthenticationException);
        assertFalse(broker.isComplete());
    }

    /** So does librdkafka before 2.6.1, and Kafka 4 refuses it. */
    @Test
    void aNonceThatIsRepeatedIsExplained() throws Exception {
        String[] first = {""};
        UnaryOperator<byte[]> wire = bytes -> {
            String message = new String(bytes, UTF_8);
            if (message.startsWith("n,,")) {
                first[0] = message.substring(message.indexOf(",r=") + 3);
            }
            return message.replace("c=biws,r=", "c=biws,r=" + first[0]).getBytes(UTF_8);
        };
        SaslServer broker = Logins.kafkaServer(SCRAM_256, "alice", "alice's secret");
        assertThrows(
                SaslException.class,
                () -> Logins.run(Logins.kafkaClient(SCRAM_256, "alice", "alice's secret"), broker, wire));
        SaslException refusal = assertThrows(
                SaslException.class,
                () -> Logins.run(
                        Logins.kafkaClient(SCRAM_256, "alice", "alice's secret"), users.newServer(SCRAM_256), wire));
        assertTrue(refusal.toString().contains("librdkafka does so before 2.6.1"), refusal.toString());
    }

    @ParameterizedTest
    @CsvSource({"PLAIN, 0", "SCRAM-SHA-256, 0", "SCRAM-SHA-256, 1", "SCRAM-SHA-256, 2", "SCRAM-SHA-256, 3"})
    @Tag("slow")
    void aSpoiltMessageEndsTheLogin(String mechanism, int message) throws Exception {
        // Only message 0 has the user name. For the others, deriving the same keys in each login would test nothing
        // new.
        SaslUsers accounts = message == 0 ? users : Logins.storedUser(mechanism, "alice", "alice's secret");
        for (boolean isCut : new boolean[] {true, false}) {
            int position = 0;
            while (isRefused(mechanism, accounts, new Damage(message, position, isCut))) {
                position++;
            }
            assertTrue(position > 15, "tried " + position);
        }
    }

    /** Returns false when the message is too short to be damaged there. */
    private static boolean isRefused(String mechanism, SaslUsers accounts, Damage damage) throws SaslException {
        SaslClient client = Logins.client(mechanism, "alice", "alice's secret");
        SaslServer server = accounts.newServer(mechanism);
        try {
            Logins.run(client, server, damage);
        } catch (SaslException e) {
            return true;
        }
        assertFalse(damage.isDone, damage::toString);
        return false;
    }

    private static final class Damage implements UnaryOperator<byte[]> {

        private final int message;
        private final int position;
        private final boolean isCut;
        private int passed;
        private boolean isDone;

        Damage(int message, int position, boolean isCut) {
            this.message = message;
            this.position = position;
            this.isCut = isCut;
        }

        /** Spares the last byte, which can be the padding of Base64: it says nothing. */
        @Override
        public byte[] apply(byte[] bytes) {
            if (passed++ != message || position >= bytes.length - 1) {
                return bytes;
            }
            isDone = true;
            byte[] damaged = Arrays.copyOf(bytes, isCut ? position : bytes.length);
            if (!isCut) {
                damaged[position] ^= 0x20;
            }
            return damaged;
        }

        @Override
        public String toString() {
            return (isCut ? "cut at " : "changed at ") + position;
        }
    }
}
