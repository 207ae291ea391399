package dev.wirecord.net.sasl;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/**
 * A client's SASL mechanism and credentials. Each authentication gets a new {@link SaslClient}, because a connection re-authenticates before its session expires.
 *
 * <p>A lambda can provide any other mechanism, such as Kerberos:
 *
 * <pre>{@code
 * SaslLogin login = host -> Sasl.createSaslClient(new String[] {"GSSAPI"}, null, "kafka", host, Map.of(), null);
 * }</pre>
 */
@FunctionalInterface
public interface SaslLogin {

    /**
     * Creates the client for one authentication.
     *
     * @param host the broker's host name or IP address as given to the connection, without the port
     * @throws SaslException if no credentials are available
     */
    SaslClient newClient(String host) throws SaslException;

    /**
     * Authenticates with PLAIN. It sends the password itself, so use it with TLS.
     *
     * @throws IllegalArgumentException if the user name or password is empty or contains NUL, which no broker accepts
     */
    static SaslLogin plain(String user, String password) {
        Credentials.require(user, password);
        return host -> new PlainClient(user, password);
    }

    /**
     * Authenticates with SCRAM-SHA-256. Both sides prove that they know the password without sending it.
     *
     * @throws IllegalArgumentException if the user name or password is empty or contains NUL, or the user name is not
     *     printable ASCII, as Kafka requires
     */
    static SaslLogin scramSha256(String user, String password) {
        return scram(ScramMechanism.SCRAM_SHA_256, user, password);
    }

    /**
     * Authenticates with SCRAM-SHA-512.
     *
     * @throws IllegalArgumentException as {@link #scramSha256} does
     */
    static SaslLogin scramSha512(String user, String password) {
        return scram(ScramMechanism.SCRAM_SHA_512, user, password);
    }

    private static SaslLogin scram(ScramMechanism mechanism, String user, String password) {
        Credentials.require(user, password);
        Credentials.requireAscii(user);
        int nonceLength = 24;
        return host ->
                new KafkaScramClient(mechanism, user, password, ScramFunctions.nonce(nonceLength, new SecureRandom()));
    }

    /**
     * Authenticates with OAUTHBEARER. Use it with TLS, because anyone who reads the token can use it.
     *
     * @param token returns an unexpired token. It is called for each authentication, on the authenticating thread, and
     *     needs its own timeout if it can block. An exception fails the authentication
     */
    static SaslLogin oauthBearer(Supplier<String> token) {
        return oauthBearer(token, Map.of());
    }

    /**
     * Authenticates like {@link #oauthBearer(Supplier)}, and sends SASL extensions with the token (KIP-342).
     *
     * @param extensions names and values, such as {@code logicalCluster}; the map is copied
     * @throws IllegalArgumentException if a name is {@code auth} or not ASCII letters, or a value is empty or has characters
     *     other than printable ASCII, tab, CR and LF
     */
    static SaslLogin oauthBearer(Supplier<String> token, Map<String, String> extensions) {
        Objects.requireNonNull(token, "token");
        String encoded = OAuthBearerClient.encodeExtensions(extensions);
        return host -> new OAuthBearerClient(token, encoded);
    }
}
