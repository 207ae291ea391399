package dev.wirecord.net.sasl;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import java.util.Optional;
import java.util.function.Function;
import javax.security.sasl.SaslException;

/** Derives SCRAM credentials from passwords. Nothing is cached, so that an unknown user takes as long as a known one. */
final class ScramPasswords extends ScramStore {
    private static final int ITERATIONS = SaltedPassword.MIN_ITERATIONS;

    private final Function<String, Optional<String>> passwords;

    ScramPasswords(Function<String, Optional<String>> passwords) {
        this.passwords = passwords;
    }

    @Override
    Entry find(ScramMechanism mechanism, String user) throws SaslException {
        Optional<String> password = passwords.apply(user);
        byte[] salt = deriveSalt(mechanism, user, keyLength(mechanism));
        byte[] salted = SaltedPassword.of(mechanism, password.orElse("unknown"), salt, ITERATIONS);
        byte[] storedKey = ScramFunctions.storedKey(mechanism, ScramFunctions.clientKey(mechanism, salted));
        byte[] serverKey = ScramFunctions.serverKey(mechanism, salted);
        return new Entry(ScramCredential.of(salt, storedKey, serverKey, ITERATIONS), password.isEmpty());
    }
}
