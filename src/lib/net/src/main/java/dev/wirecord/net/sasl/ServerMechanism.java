package dev.wirecord.net.sasl;

import javax.security.sasl.AuthenticationException;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/** The server side of a mechanism that authenticates a user name. */
abstract class ServerMechanism extends Mechanism implements SaslServer {

    private @Nullable String user;

    ServerMechanism(String name) {
        super(name);
    }

    @Override
    public final byte @Nullable [] evaluateResponse(byte[] response) throws SaslException {
        return step(response);
    }

    /** Returns the authenticated user. */
    @Override
    public final @Nullable String getAuthorizationID() {
        requireComplete();
        return user;
    }

    final void completeAs(String newUser) {
        user = newUser;
        complete();
    }

    /** Rejects impersonation, as brokers do. */
    static void requireOwnIdentity(String authorizationId, String user) throws SaslException {
        if (!authorizationId.isEmpty() && !authorizationId.equals(user)) {
            throw new AuthenticationException("The authorization id must equal the user name.");
        }
    }

    /** Creates the one error for an unknown user and a wrong password, so that clients cannot enumerate users. */
    static SaslException invalidCredentials() {
        return new AuthenticationException("Invalid user name or password.");
    }
}
