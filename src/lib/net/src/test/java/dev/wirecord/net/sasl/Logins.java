package dev.wirecord.net.sasl;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;

/** Clients and servers of kafka-clients, and what passes between the two sides of a login. */
final class Logins {

    private static final int ITERATIONS = 8192;

    private Logins() {}

    static void run(SaslClient client, SaslServer server) throws SaslException {
        run(client, server, UnaryOperator.identity());
    }

    /** Both sides speak until the client is content, and each message passes the wire. */
    static void run(SaslClient client, SaslServer server, UnaryOperator<byte[]> wire) throws SaslException {
        byte[] token = client.evaluateChallenge(new byte[0]);
        while (token != null) {
            byte[] challenge = wire.apply(server.evaluateResponse(wire.apply(token)));
            token = client.isComplete() ? null : client.evaluateChallenge(challenge);
        }
    }

    /** What a Kafka client logs in with: the JDK's PLAIN, or Kafka's SCRAM. */
    static SaslClient kafkaClient(String mechanism, String user, String password) throws Exception {
        CallbackHandler credentials = callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(user);
                } else if (callback instanceof PasswordCallback secret) {
                    secret.setPassword(password.toCharArray());
                } else {
                    throw new UnsupportedCallbackException(callback);
                }
            }
        };
        return mechanism.equals("PLAIN")
                ? Sasl.createSaslClient(new String[] {mechanism}, null, "kafka", "localhost", null, credentials)
                : new ScramSaslClient(ScramMechanism.forMechanismName(mechanism), credentials);
    }

    /** What a broker has that knows one user. */
    static SaslServer kafkaServer(String mechanism, String user, String password) throws Exception {
        if (mechanism.equals("PLAIN")) {
            return new PlainSaslServer(callbacks -> {
                PlainAuthenticateCallback login = (PlainAuthenticateCallback) callbacks[1];
                login.authenticated(user.equals(((NameCallback) callbacks[0]).getDefaultName())
                        && password.equals(new String(login.password())));
            });
        }
        ScramMechanism scram = ScramMechanism.forMechanismName(mechanism);
        ScramFormatter formatter = new ScramFormatter(scram);
        return new ScramSaslServer(scram, Map.of(), callbacks -> {
            if (user.equals(((NameCallback) callbacks[0]).getDefaultName())) {
                ((ScramCredentialCallback) callbacks[1])
                        .scramCredential(formatter.generateCredential(password, ITERATIONS));
            }
        });
    }

    /** Returns one user whose SCRAM keys are derived once, with the lowest iteration count that clients accept. */
    static SaslUsers storedUser(String mechanism, String user, String password) throws Exception {
        var keys = new ScramFormatter(ScramMechanism.forMechanismName(mechanism))
                .generateCredential(password, SaltedPassword.MIN_ITERATIONS);
        ScramCredential credential =
                ScramCredential.of(keys.salt(), keys.storedKey(), keys.serverKey(), keys.iterations());
        return SaslUsers.fromScramCredentials(
                (name, anyMechanism) -> name.equals(user) ? Optional.of(credential) : Optional.empty());
    }

    static SaslClient client(String mechanism, String user, String password) throws SaslException {
        SaslLogin login = switch (mechanism) {
            case "PLAIN" -> SaslLogin.plain(user, password);
            case "SCRAM-SHA-256" -> SaslLogin.scramSha256(user, password);
            case "SCRAM-SHA-512" -> SaslLogin.scramSha512(user, password);
            default -> throw new IllegalArgumentException(mechanism);
        };
        return login.newClient("localhost");
    }
}
