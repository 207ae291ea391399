package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.kafka.AlterUserScramCredentialsRequestBuilder;
import dev.wirecord.kafka.AlterUserScramCredentialsRequest_ScramCredentialUpsertionBuilder;
import dev.wirecord.kafka.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import dev.wirecord.oracle.broker.FreePort;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Ports with TLS and with SASL for a broker.
 *
 * @param tls the address that speaks TLS
 * @param sasl the address that wants a login, with PLAIN, SCRAM-SHA-256 or a token that nobody signed
 */
record SecureListeners(String tls, String sasl) {

    static final String USER = "alice";
    static final String PASSWORD = "alice's secret";

    /** Ports that are free. */
    static SecureListeners choose() {
        return new SecureListeners("127.0.0.1:" + FreePort.choose(), "127.0.0.1:" + FreePort.choose());
    }

    /** The settings of a broker that has them. */
    Map<String, String> settings(TestCertificate certificate) {
        String login = "org.apache.kafka.common.security.";
        return Map.of(
                "listeners",
                "SSL://" + tls + ",SASL_PLAINTEXT://" + sasl,
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT",
                "listener.name.ssl.ssl.keystore.location",
                certificate.keyStore().toString(),
                "listener.name.ssl.ssl.keystore.password",
                TestCertificate.PASSWORD,
                "listener.name.sasl_plaintext.sasl.enabled.mechanisms",
                "PLAIN,SCRAM-SHA-256,OAUTHBEARER",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                login + "plain.PlainLoginModule required user_" + USER + "=\"" + PASSWORD + "\";",
                "listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config",
                login + "scram.ScramLoginModule required;",
                "listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config",
                login + "oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub=\"broker\";");
    }

    /** Lets the user log in with SCRAM, too. */
    static void addScramUser(KafkaConnection broker) throws Exception {
        int iterations = 4096;
        byte[] salt = "salt of a test".getBytes(StandardCharsets.US_ASCII);
        byte[] salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec(PASSWORD.toCharArray(), salt, iterations, 256))
                .getEncoded();
        byte sha256 = 1;
        AlterUserScramCredentialsResult result = broker.send(new AlterUserScramCredentialsRequestBuilder()
                        .upsertions(List.of(new AlterUserScramCredentialsRequest_ScramCredentialUpsertionBuilder()
                                .name(USER)
                                .mechanism(sha256)
                                .iterations(iterations)
                                .salt(ByteBuffer.wrap(salt))
                                .saltedPassword(ByteBuffer.wrap(salted))
                                .build()))
                        .build())
                .join()
                .results()
                .get(0);
        assertEquals(0, result.errorCode(), result.errorMessage());
    }
}
