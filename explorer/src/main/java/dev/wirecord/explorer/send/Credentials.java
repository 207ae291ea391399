package dev.wirecord.explorer.send;

/**
 * SASL credentials.
 *
 * @param mechanism the SASL mechanism
 * @param user the user name; empty for OAUTHBEARER
 * @param secret the password or the token
 */
public record Credentials(SaslMechanism mechanism, String user, String secret) {

    /** Omits the secret. */
    @Override
    public String toString() {
        return mechanism + " " + user;
    }
}
