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
 * What a client logs in with. Each login has a {@link SaslClient} of its own, as a connection logs in again when the broker
 * ends its session.
 *
 * <p>A lambda takes any other mechanism, such as Kerberos:
 *
 * <pre>{@code
 * SaslLogin login = host -> Sasl.createSaslClient(new String[] {"GSSAPI"}, null, "kafka", host, Map.of(), null);
 * }</pre>
 */
@FunctionalInterface
public interface SaslLogin {

    /**
     * A client for one login, from its first token on.
     *
     * @param host the broker's name or address, as the connection was told it, without the port
     * @throws SaslException when there is nothing to log in with
     */
    SaslClient newClient(String host) throws SaslException;

    /**
     * PLAIN: the broker is sent the password itself, so use it with TLS.
     *
     * @throws IllegalArgumentException when user or password is empty or has a NUL, which no broker accepts
     */
    static SaslLogin plain(String user, String password) {
        Credentials.require(user, password);
        return host -> new PlainClient(user, password);
    }

    /**
     * SCRAM-SHA-256: both sides prove that they know the password, and neither sends it.
     *
     * @throws IllegalArgumentException when user or password is empty or has a NUL, or the user name is not printable ASCII,
     *     to which Kafka limits it
     */
    static SaslLogin scramSha256(String user, String password) {
        return scram(ScramMechanism.SCRAM_SHA_256, user, password);
    }

    /**
     * SCRAM-SHA-512, otherwise like {@link #scramSha256}.
     *
     * @throws IllegalArgumentException as there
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
