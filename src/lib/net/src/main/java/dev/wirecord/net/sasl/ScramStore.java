package dev.wirecord.net.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import javax.security.sasl.SaslException;

/** A thread-safe source of SCRAM credentials. An unknown user gets a decoy, so that clients cannot enumerate users. */
abstract class ScramStore {
    private static final int SECRET_BYTES = 32;

    /** A user's credential, or a decoy that must not authenticate anyone. */
    record Entry(ScramCredential credential, boolean isDecoy) {}

    private final byte[] secret = new byte[SECRET_BYTES];

    ScramStore() {
        new SecureRandom().nextBytes(secret);
    }

    abstract Entry find(ScramMechanism mechanism, String user) throws SaslException;

    /** Derives unpredictable bytes that stay the same for a user, without keeping the names that clients have sent. */
    final byte[] deriveSalt(ScramMechanism mechanism, String user, int length) {
        ByteBuffer salt = ByteBuffer.allocate(length);
        while (salt.hasRemaining()) {
            byte[] block = ScramFunctions.hmac(mechanism, secret, (salt.position() + "," + user).getBytes(UTF_8));
            salt.put(block, 0, Math.min(block.length, salt.remaining()));
        }
        return salt.array();
    }

    static int keyLength(ScramMechanism mechanism) {
        return ScramFunctions.hash(mechanism, new byte[0]).length;
    }
}
