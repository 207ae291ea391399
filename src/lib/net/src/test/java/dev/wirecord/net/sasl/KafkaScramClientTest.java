package dev.wirecord.net.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.ongres.scram.common.ScramMechanism;
import javax.security.sasl.AuthenticationException;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaScramClientTest {

    private static final String NONCE = "rOprNGfwEbeRWgbNEkqO";
    private static final String SERVER_NONCE = NONCE + "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    private static final String SALT = "W22ZaJ0SNY7soEsUEjb6gQ==";

    /** RFC 5802, section 5. */
    @Test
    void theExampleForSha1() throws Exception {
        SaslClient client =
                new KafkaScramClient(ScramMechanism.SCRAM_SHA_1, "user", "pencil", "fyko+d2lbbFgONRv9qkxdawL");
        assertEquals("n,,n=user,r=fyko+d2lbbFgONRv9qkxdawL", say(client, ""));
        assertEquals(
                "c=biws,r=fyko+d2lbbFgONRv9qkxdawL3rfcNHYJY1ZVvWVs7j,p=v0X8v3Bz2T0CJGbJQyF0X+HI4Ts=",
                say(client, "r=fyko+d2lbbFgONRv9qkxdawL3rfcNHYJY1ZVvWVs7j,s=QSXCR+Q6sek8bf92,i=4096"));
        assertNull(client.evaluateChallenge("v=rmF9pqV8S7suAoZWja4dJRkFsKQ=".getBytes(UTF_8)));
        assertTrue(client.isComplete());
    }

    /** RFC 7677, section 3. */
    @Test
    void theExampleForSha256() throws Exception {
        SaslClient client = greeted();
        assertEquals(
                "c=biws,r=" + SERVER_NONCE + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=",
                say(client, challenge("4096")));
        assertNull(client.evaluateChallenge("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=".getBytes(UTF_8)));
        assertTrue(client.isComplete());
    }

    @Test
    void theBrokerHasToKnowThePasswordToo() throws Exception {
        SaslClient client = greeted();
        say(client, challenge("16384"));
        SaslException refusal = assertThrows(
                AuthenticationException.class, () -> say(client, "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="));
        assertEquals("The broker's SCRAM server signature is invalid.", refusal.getMessage());
    }

    @Test
    void theBrokersErrorIsNamed() throws Exception {
        SaslClient client = greeted();
        say(client, challenge("4096"));
        SaslException refusal = assertThrows(AuthenticationException.class, () -> say(client, "e=invalid-proof"));
        assertEquals("The broker rejected the authentication: invalid-proof", refusal.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "4095", "16385", "2147483647"})
    void iterationsThatKafkaDoesNotHaveAreRefused(String iterations) throws Exception {
        SaslClient client = greeted();
        SaslException refusal = assertThrows(SaslException.class, () -> say(client, challenge(iterations)));
        assertEquals(
                "The broker's SCRAM-SHA-256 iteration count must be from 4096 to 16384, but was " + iterations + ".",
                refusal.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "2147483648", "many"})
    void iterationsThatAreNoNumberAreRefused(String iterations) throws Exception {
        SaslClient client = greeted();
        SaslException refusal = assertThrows(SaslException.class, () -> say(client, challenge(iterations)));
        assertTrue(
                refusal.toString().contains("The broker's response is not a valid SCRAM-SHA-256 message: "),
                refusal.toString());
    }

    private static SaslClient greeted() throws SaslException {
        SaslClient client = new KafkaScramClient(ScramMechanism.SCRAM_SHA_256, "user", "pencil", NONCE);
        assertEquals("n,,n=user,r=" + NONCE, say(client, ""));
        return client;
    }

    private static String challenge(String iterations) {
        return "r=" + SERVER_NONCE + ",s=" + SALT + ",i=" + iterations;
    }

    private static String say(SaslClient client, String challenge) throws SaslException {
        byte[] answer = client.evaluateChallenge(challenge.getBytes(UTF_8));
        assertNotNull(answer);
        return new String(answer, UTF_8);
    }
}
