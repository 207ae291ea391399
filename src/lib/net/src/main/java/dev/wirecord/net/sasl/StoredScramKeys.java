package dev.wirecord.net.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.ongres.scram.common.ScramMechanism;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** Gets stored SCRAM keys from a callback. */
final class StoredScramKeys extends ScramStore {
    /** Kafka's tools generate a salt as a random number of this size, written in base 36. */
    private static final int KAFKA_SALT_BITS = 130;

    private static final Pattern KAFKA_SALT = Pattern.compile("[0-9a-z]{21,26}");

    private final BiFunction<String, String, Optional<ScramCredential>> callback;

    /** Clients see salt and iteration count before any proof, so decoys imitate the first real credential. */
    private final Map<ScramMechanism, ScramCredential> templates = new ConcurrentHashMap<>();

    StoredScramKeys(BiFunction<String, String, Optional<ScramCredential>> callback) {
        this.callback = callback;
    }

    @Override
    Entry find(ScramMechanism mechanism, String user) {
        Optional<ScramCredential> found = CredentialCallback.call(
                () -> callback.apply(user, mechanism.getName()), credential -> requireKeysOf(mechanism, credential));
        found.ifPresent(credential -> templates.putIfAbsent(mechanism, credential));
        // The decoy is created for a known user too, so that both take the same time.
        return new Entry(found.orElse(decoy(mechanism, user)), found.isEmpty());
    }

    private static void requireKeysOf(ScramMechanism mechanism, ScramCredential credential) {
        if (credential.storedKey().length != keyLength(mechanism)) {
            throw new IllegalArgumentException("keys for " + mechanism.getName() + " must have " + keyLength(mechanism)
                    + " bytes, but had " + credential.storedKey().length);
        }
    }

    private ScramCredential decoy(ScramMechanism mechanism, String user) {
        ScramCredential template = templates.get(mechanism);
        byte[] salt = template == null
                        || KAFKA_SALT
                                .matcher(new String(template.salt(), UTF_8))
                                .matches()
                ? kafkaSalt(mechanism, user)
                : deriveSalt(mechanism, user, template.salt().length);
        byte[] key = new byte[keyLength(mechanism)];
        return ScramCredential.of(
                salt, key, key, template == null ? SaltedPassword.MIN_ITERATIONS : template.iterations());
    }

    private byte[] kafkaSalt(ScramMechanism mechanism, String user) {
        return new BigInteger(deriveSalt(mechanism, user, keyLength(mechanism)))
                .mod(BigInteger.TWO.pow(KAFKA_SALT_BITS))
                .toString(Character.MAX_RADIX)
                .getBytes(UTF_8);
    }
}
