package dev.wirecord.net.sasl;

import java.nio.charset.StandardCharsets;

/** RFC 4616. The JDK's own client is there only if the installed security providers have it. */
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
