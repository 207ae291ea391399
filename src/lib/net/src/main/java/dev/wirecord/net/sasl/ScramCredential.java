package dev.wirecord.net.sasl;

/**
 * The keys that a server stores instead of a password, for one user and one SCRAM mechanism (RFC 5802, section 3).
 * Immutable.
 */
public final class ScramCredential {
    private static final int SHA_256_BYTES = 32;
    private static final int SHA_512_BYTES = 64;

    private final byte[] salt;
    private final byte[] storedKey;
    private final byte[] serverKey;
    private final int iterations;

    private ScramCredential(byte[] salt, byte[] storedKey, byte[] serverKey, int iterations) {
        this.salt = salt.clone();
        this.storedKey = storedKey.clone();
        this.serverKey = serverKey.clone();
        this.iterations = iterations;
    }

    /**
     * Creates a credential from the values that Kafka stores. The arrays are copied.
     *
     * @throws IllegalArgumentException if the salt is empty, the keys are not both 32 or both 64 bytes long, or the iteration
     *     count is outside Kafka's range of 4096 to 16384
     */
    public static ScramCredential of(byte[] salt, byte[] storedKey, byte[] serverKey, int iterations) {
        if (salt.length == 0) {
            throw new IllegalArgumentException("salt must not be empty");
        }
        if (storedKey.length != serverKey.length
                || (storedKey.length != SHA_256_BYTES && storedKey.length != SHA_512_BYTES)) {
            throw new IllegalArgumentException("storedKey and serverKey must both have 32 or 64 bytes, but had "
                    + storedKey.length + " and " + serverKey.length);
        }
        if (iterations < SaltedPassword.MIN_ITERATIONS || iterations > SaltedPassword.MAX_ITERATIONS) {
            throw new IllegalArgumentException("iterations must be from " + SaltedPassword.MIN_ITERATIONS + " to "
                    + SaltedPassword.MAX_ITERATIONS + ", but was " + iterations);
        }
        return new ScramCredential(salt, storedKey, serverKey, iterations);
    }

    byte[] salt() {
        return salt;
    }

    byte[] storedKey() {
        return storedKey;
    }

    byte[] serverKey() {
        return serverKey;
    }

    int iterations() {
        return iterations;
    }
}
