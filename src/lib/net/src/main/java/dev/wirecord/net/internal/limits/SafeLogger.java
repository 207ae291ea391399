package dev.wirecord.net.internal.limits;

import java.lang.System.Logger;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * A logger that drops a message if the logging framework throws. Failures are logged on the way to closing a connection,
 * sending an error response or accepting the next client, and those steps must still happen. For example, the JDK's logger
 * throws {@link NoClassDefFoundError} for every message once it has had no file descriptor for its time zone file.
 * Thread-safe.
 */
public final class SafeLogger implements Logger {

    private final Logger delegate;

    private SafeLogger(Logger delegate) {
        this.delegate = delegate;
    }

    /** Returns the logger that is named after a class. */
    public static Logger of(Class<?> owner) {
        return new SafeLogger(System.getLogger(owner.getName()));
    }

    @Override
    public String getName() {
        return delegate.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        try {
            return delegate.isLoggable(level);
        } catch (Throwable e) {
            return false;
        }
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
        try {
            delegate.log(level, bundle, message, thrown);
        } catch (Throwable e) {
            // There is no other place to report it.
        }
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... parameters) {
        try {
            delegate.log(level, bundle, format, parameters);
        } catch (Throwable e) {
            // There is no other place to report it.
        }
    }
}
