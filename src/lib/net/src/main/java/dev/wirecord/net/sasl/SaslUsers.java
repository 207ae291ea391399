package dev.wirecord.net.sasl;

import com.ongres.scram.common.ScramMechanism;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/**
 * The credentials and SASL mechanisms that a server accepts. Thread-safe.
 *
 * <p>A credential callback runs once per authentication or re-authentication, and must be thread-safe. It may block: on a
 * server that delays only its own connection, and gateways run up to 64 steps of authentication at a time in a shared pool.
 * The user name that it gets is untrusted input. If it
 * throws, or returns null or an invalid credential, that is logged and the client gets the response for a wrong password.
 *
 * <p>An unknown user gets the same error as an incorrect password, at the same step. SCRAM reveals the salt and
 * iteration count before that step, so an unknown user gets a decoy. Unlike stored salts, decoys change when the
 * program restarts.
 */
public final class SaslUsers {
    private static final String PLAIN = "PLAIN";

    private final Map<String, Supplier<SaslServer>> supported;
    private final List<String> enabled;

    private SaslUsers(Map<String, Supplier<SaslServer>> supported, List<String> enabled) {
        this.supported = supported;
        this.enabled = enabled;
    }

    /**
     * Accepts a fixed set of users with PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512.
     *
     * @param passwords by user name; copied
     * @throws IllegalArgumentException if a user name or a password is empty or contains NUL, which SASL does not allow
     */
    public static SaslUsers of(Map<String, String> passwords) {
        Map<String, String> copy = Map.copyOf(passwords);
        copy.forEach(Credentials::require);
        return fromPasswords(user -> Optional.ofNullable(copy.get(user)));
    }

    /**
     * Gets passwords from a callback, for PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512.
     *
     * @param callback takes the user name, and returns the password, or empty for an unknown user
     */
    public static SaslUsers fromPasswords(Function<String, Optional<String>> callback) {
        Objects.requireNonNull(callback, "callback");
        Function<String, Optional<String>> passwords = user ->
                CredentialCallback.call(() -> callback.apply(user), password -> Credentials.require(user, password));
        return withScram(Map.of(PLAIN, () -> new PlainServer(passwords)), new ScramPasswords(passwords));
    }

    /**
     * Gets stored keys from a callback, for SCRAM-SHA-256 and SCRAM-SHA-512. PLAIN is not available.
     *
     * <p>Use one salt length and iteration count for all users, because decoys imitate the first credential that the
     * callback returned for the mechanism. Until then they imitate Kafka's salts, with 4096 iterations.
     *
     * @param callback takes the user name and then the mechanism name, and returns the credential, or empty if there is none
     */
    public static SaslUsers fromScramCredentials(BiFunction<String, String, Optional<ScramCredential>> callback) {
        return withScram(Map.of(), new StoredScramKeys(Objects.requireNonNull(callback, "callback")));
    }

    private static SaslUsers withScram(Map<String, Supplier<SaslServer>> others, ScramStore store) {
        Map<String, Supplier<SaslServer>> supported = new LinkedHashMap<>(others);
        for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
            supported.put(mechanism.getName(), () -> new ScramServer(mechanism, store));
        }
        return new SaslUsers(supported, List.copyOf(supported.keySet()));
    }

    /**
     * Returns a copy that enables only these mechanisms, like a broker's {@code sasl.enabled.mechanisms}.
     *
     * @throws IllegalArgumentException if there are none, or the credentials do not support one of them
     */
    public SaslUsers withMechanisms(String... mechanisms) {
        List<String> selected = Arrays.stream(mechanisms).distinct().toList();
        if (selected.isEmpty() || !supported.keySet().containsAll(selected)) {
            throw new IllegalArgumentException(
                    "mechanisms must be one or more of " + supported.keySet() + ", but were " + selected);
        }
        return new SaslUsers(supported, selected);
    }

    /** Returns the names of the enabled mechanisms. */
    public List<String> mechanisms() {
        return enabled;
    }

    /**
     * Creates a server for one authentication. It throws a {@link SaslException} when it rejects the client; the message can be
     * sent to the client, as it is the same for an unknown user as for a wrong password. After authentication, {@link
     * SaslServer#getAuthorizationID} returns the user.
     *
     * @param mechanism one of {@link #mechanisms}
     * @throws SaslException if the mechanism is not enabled
     */
    public SaslServer newServer(String mechanism) throws SaslException {
        Supplier<SaslServer> factory = supported.get(mechanism);
        if (factory == null || !enabled.contains(mechanism)) {
            throw new SaslException("mechanism must be one of " + enabled + ", but was " + mechanism);
        }
        return factory.get();
    }
}
