package dev.wirecord.net.sasl;

import java.nio.charset.StandardCharsets;

/** The PLAIN client (RFC 4616). The JDK's own is available only with certain security providers. */
final class PlainClient extends ClientMechanism {

    private final String user;
    private final String password;

    PlainClient(String user, String password) {
        super("PLAIN");
        this.user = user;
        this.password = password;
    }

    @Override
    byte[] answer(byte[] challenge) {
        complete();
        return ("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8);
    }
}
