package dev.wirecord.net.sasl;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.Function;
import javax.security.sasl.SaslException;

/** The PLAIN server (RFC 4616). A message is an authorization id, a user name and a password, separated by NUL. */
final class PlainServer extends ServerMechanism {

    private static final int PARTS = 3;

    private final Function<String, Optional<String>> passwords;

    PlainServer(Function<String, Optional<String>> passwords) {
        super("PLAIN");
        this.passwords = passwords;
    }

    @Override
    byte[] answer(byte[] response) throws SaslException {
        String[] parts = new String(response, StandardCharsets.UTF_8).split("\0", -1);
        if (parts.length != PARTS) {
            throw new SaslException("A PLAIN message must have " + PARTS + " parts, but had " + parts.length + ".");
        }
        String user = parts[1];
        if (user.isEmpty() || !isPassword(user, parts[2])) {
            throw invalidCredentials();
        }
        requireOwnIdentity(parts[0], user);
        completeAs(user);
        return new byte[0];
    }

    /** Compares in constant time, for an unknown user too. */
    private boolean isPassword(String user, String given) {
        String expected = passwords.apply(user).orElse(null);
        boolean isEqual = MessageDigest.isEqual(bytes(given), bytes(expected == null ? "unknown" : expected));
        return isEqual && expected != null;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
