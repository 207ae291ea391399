package dev.wirecord.net.sasl;

/** Validates user names and passwords for all mechanisms. */
final class Credentials {

    private Credentials() {}

    /**
     * Validates credentials.
     *
     * @throws IllegalArgumentException if SASL cannot transmit one of them; the message never contains the password
     */
    static void require(String user, String password) {
        requireText("user name", user);
        requireText("password", password);
    }

    /**
     * Validates a user name for SCRAM.
     *
     * @throws IllegalArgumentException if Kafka would reject it
     */
    static void requireAscii(String user) {
        if (!user.chars().allMatch(c -> c >= ' ' && c <= '~')) {
            throw new IllegalArgumentException("user name must be printable ASCII, as Kafka requires for SCRAM");
        }
    }

    private static void requireText(String what, String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException(what + " must not be empty");
        }
        if (text.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(what + " must not contain a NUL character, which SASL does not allow");
        }
    }
}
