package dev.wirecord.net.sasl;

/** What all mechanisms ask of a user name and a password. */
final class Credentials {

    private Credentials() {}

    /** @throws IllegalArgumentException when one of them cannot travel; it does not say what the password is */
    static void require(String user, String password) {
        requireText("user name", user);
        requireText("password", password);
    }

    /** @throws IllegalArgumentException when Kafka does not take the user name for SCRAM */
    static void requireAscii(String user) {
        if (!user.chars().allMatch(c -> c >= ' ' && c <= '~')) {
            throw new IllegalArgumentException(
                    "user name must be printable ASCII, as Kafka requires for SCRAM");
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
