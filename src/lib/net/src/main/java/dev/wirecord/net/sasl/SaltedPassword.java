package dev.wirecord.net.sasl;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import java.security.GeneralSecurityException;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.security.sasl.SaslException;

/** Derives SCRAM's SaltedPassword (RFC 5802). The library would prepare the password with SASLprep, which Kafka never does. */
final class SaltedPassword {

    static final int MIN_ITERATIONS = 4096;
    static final int MAX_ITERATIONS = 16384;

    private SaltedPassword() {}

    static byte[] of(ScramMechanism mechanism, String password, byte[] salt, int iterations) throws SaslException {
        int bits = ScramFunctions.hash(mechanism, salt).length * Byte.SIZE;
        String hash = mechanism.getName().replace("SCRAM-", "").replace("-", "");
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmac" + hash)
                    .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, bits))
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new SaslException("This JVM does not support " + mechanism.getName() + ".", e);
        }
    }
}
