package dev.wirecord.net.sasl;

import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** The client side of a mechanism in which the client sends the first token. */
abstract class ClientMechanism extends Mechanism implements SaslClient {

    ClientMechanism(String name) {
        super(name);
    }

    @Override
    public final boolean hasInitialResponse() {
        return true;
    }

    @Override
    public final byte @Nullable [] evaluateChallenge(byte[] challenge) throws SaslException {
        return step(challenge);
    }
}
