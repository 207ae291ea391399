package dev.wirecord.net.sasl;

import dev.wirecord.net.internal.limits.SafeLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Calls user code that looks up a credential. */
final class CredentialCallback {
    private static final Logger LOG = SafeLogger.of(SaslUsers.class);

    private CredentialCallback() {}

    /** Returns a valid credential. A failure is logged and treated as an unknown user, so the client learns nothing from it. */
    static <T> Optional<T> call(Supplier<Optional<T>> callback, Consumer<T> validator) {
        try {
            Optional<T> credential = Objects.requireNonNull(
                    callback.get(), "the callback returned null; return Optional.empty() for an unknown user");
            credential.ifPresent(validator);
            return credential;
        } catch (Exception | Error e) { // such as a failed assertion, or a checked exception from Kotlin
            LOG.log(Level.WARNING, "The SASL credential callback failed, so the authentication fails", e);
            return Optional.empty();
        }
    }
}
