package dev.wirecord.net.internal;

import javax.security.sasl.AuthenticationException;

/** A SASL client that must acknowledge an error challenge, and so cannot throw when it receives one. */
public interface DeferredSaslFailure {

    /** Throws the error that the broker sent in a challenge, if there was one. */
    void throwIfRejected() throws AuthenticationException;
}
