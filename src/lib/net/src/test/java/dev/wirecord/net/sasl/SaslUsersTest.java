package dev.wirecord.net.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SaslUsersTest {

    private static final String SCRAM = "SCRAM-SHA-512";

    private final SaslUsers users = SaslUsers.of(Map.of("alice", "secret"));

    @Test
    void mechanismsAreNamed() {
        assertEquals(List.of("PLAIN", "SCRAM-SHA-256", SCRAM), users.mechanisms());
        SaslException refusal = assertThrows(SaslException.class, () -> users.newServer("GSSAPI"));
        assertEquals(
                "mechanism must be one of [PLAIN, SCRAM-SHA-256, SCRAM-SHA-512], but was GSSAPI", refusal.getMessage());
    }

    @Test
    void mechanismsAreSelectable() {
        SaslUsers scramOnly = users.withMechanisms(SCRAM, SCRAM);
        assertEquals(List.of(SCRAM), scramOnly.mechanisms());
        assertThrows(SaslException.class, () -> scramOnly.newServer("PLAIN"));
        assertEquals(3, users.mechanisms().size());
        assertThrows(IllegalArgumentException.class, users::withMechanisms);

        SaslUsers stored = SaslUsers.fromScramCredentials((user, mechanism) -> Optional.empty());
        assertEquals(
                "mechanisms must be one or more of [SCRAM-SHA-256, SCRAM-SHA-512], but were [PLAIN]",
                assertThrows(IllegalArgumentException.class, () -> stored.withMechanisms("PLAIN"))
                        .getMessage());
    }

    @Test
    void laterChangesOfTheMapDoNotCount() throws Exception {
        Map<String, String> passwords = new HashMap<>(Map.of("alice", "secret"));
        SaslServer server = SaslUsers.of(passwords).newServer("PLAIN");
        passwords.clear();
        Logins.run(Logins.client("PLAIN", "alice", "secret"), server);
        assertTrue(server.isComplete());
    }

    @Test
    void nobodyActsForOthers() throws Exception {
        answer("PLAIN", "alice\0alice\0secret");
        answer(SCRAM, "n,a=alice,n=alice,r=abc");
        for (String[] login : new String[][] {
            {"PLAIN", "bob\0alice\0secret"}, {SCRAM, "n,a=bob,n=alice,r=abc"}, {SCRAM, "n,a=bob,n=mallory,r=abc"}
        }) {
            SaslException refusal = assertThrows(SaslException.class, () -> answer(login[0], login[1]));
            assertEquals("The authorization id must equal the user name.", refusal.getMessage());
        }
    }

    @Test
    void anUnknownUserHasASaltThatStays() throws Exception {
        assertEquals(salt("mallory"), salt("mallory"));
        assertEquals(salt("alice"), salt("alice"));
        assertNotEquals(salt("alice"), salt("mallory"));
        assertEquals(salt("alice").length(), salt("mallory").length());
    }

    private String salt(String user) throws SaslException {
        return answer(SCRAM, "n,,n=" + user + ",r=abc").split(",", -1)[1];
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "alice", "\0alice", "\0alice\0secret\0", "\0\0alice\0secret"})
    void plainHasThreeParts(String response) {
        SaslException refusal = assertThrows(SaslException.class, () -> answer("PLAIN", response));
        assertTrue(refusal.toString().contains("A PLAIN message must have 3 parts, but had "), refusal.toString());
    }

    /** The first wants channel binding, and the second would have wanted it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "p=tls-unique,,n=alice,r=abc",
                "y,,n=alice,r=abc",
                "n,,n=alice",
                "n,,n=,r=abc",
                "n,,n=al\0ice,r=abc",
                "n,,n=al=ice,r=abc",
                "n,,n=al\u00efce,r=abc"
            })
    void whatKafkaDoesNotTakeForScramIsRefused(String response) throws Exception {
        SaslException refusal = assertThrows(SaslException.class, () -> answer(SCRAM, response));
        assertEquals("Malformed or unexpected SCRAM message.", refusal.getMessage());
        SaslServer broker = Logins.kafkaServer(SCRAM, "alice", "secret");
        assertThrows(SaslException.class, () -> broker.evaluateResponse(response.getBytes(UTF_8)));
    }

    /** RFC 5802, section 5.1. Kafka passes over it. */
    @Test
    void anExtensionThatHasToBeKnownIsRefused() {
        assertThrows(SaslException.class, () -> answer(SCRAM, "n,,m=x,n=alice,r=abc"));
    }

    private String answer(String mechanism, String response) throws SaslException {
        return new String(users.newServer(mechanism).evaluateResponse(response.getBytes(UTF_8)), UTF_8);
    }

    @Test
    void namesAndPasswordsAreChecked() {
        assertEquals("user name must not be empty", refusal("", "secret"));
        assertEquals("password must not be empty", refusal("alice", ""));
        assertEquals(
                "user name must not contain a NUL character, which SASL does not allow", refusal("al\0ice", "secret"));
        assertEquals(
                "password must not contain a NUL character, which SASL does not allow", refusal("alice", "sec\0ret"));
    }

    private static @Nullable String refusal(String user, String password) {
        String message = assertThrows(IllegalArgumentException.class, () -> SaslUsers.of(Map.of(user, password)))
                .getMessage();
        assertEquals(
                message,
                assertThrows(IllegalArgumentException.class, () -> SaslLogin.plain(user, password))
                        .getMessage());
        assertEquals(
                message,
                assertThrows(IllegalArgumentException.class, () -> SaslLogin.scramSha256(user, password))
                        .getMessage());
        return message;
    }

    @Test
    void secretsAreNotPrinted() throws Exception {
        SaslLogin plain = SaslLogin.plain("alice", "secret");
        SaslLogin scram = SaslLogin.scramSha512("alice", "secret");
        SaslLogin token = SaslLogin.oauthBearer(() -> "secret");
        for (Object object : new Object[] {
            users,
            users.newServer("PLAIN"),
            users.newServer(SCRAM),
            plain,
            plain.newClient("localhost"),
            scram,
            scram.newClient("localhost"),
            token,
            token.newClient("localhost")
        }) {
            assertFalse(object.toString().contains("secret"), object.toString());
        }
    }
}
