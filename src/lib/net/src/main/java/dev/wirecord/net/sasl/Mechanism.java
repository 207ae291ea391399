package dev.wirecord.net.sasl;

import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** The base of SASL clients and servers for mechanisms without a security layer. */
abstract class Mechanism {

    private final String name;
    private boolean isComplete;
    private boolean hasEnded;

    Mechanism(String name) {
        this.name = name;
    }

    /** Evaluates the peer's token, which is empty if it has sent none yet, and returns the next token or null. */
    abstract byte @Nullable [] answer(byte[] token) throws SaslException;

    /** Runs one step. None can follow a failure, so an exchange cannot be retried. */
    final byte @Nullable [] step(byte[] token) throws SaslException {
        if (hasEnded) {
            throw new IllegalStateException("Authentication with " + name + " has ended. Create a new instance.");
        }
        hasEnded = true;
        byte[] answer = answer(token);
        hasEnded = isComplete;
        return answer;
    }

    final void complete() {
        isComplete = true;
    }

    final void requireComplete() {
        if (!isComplete) {
            throw new IllegalStateException("Authentication with " + name + " is not complete.");
        }
    }

    public final String getMechanismName() {
        return name;
    }

    public final boolean isComplete() {
        return isComplete;
    }

    public final @Nullable Object getNegotiatedProperty(String property) {
        requireComplete();
        return property.equals(Sasl.QOP) ? "auth" : null;
    }

    public byte[] wrap(byte[] outgoing, int offset, int length) {
        throw new IllegalStateException(name + " has no security layer.");
    }

    public byte[] unwrap(byte[] incoming, int offset, int length) {
        throw new IllegalStateException(name + " has no security layer.");
    }

    public final void dispose() {}
}
