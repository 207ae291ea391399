package dev.wirecord.explorer.send;

import dev.wirecord.explorer.input.InputException;
import java.io.IOException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The trust store and key store for TLS.
 *
 * @param trusted the trust store, or null for the JDK's
 * @param own the key store with the certificate and its key, or null if there is none
 */
public record TlsFiles(@Nullable KeyFile trusted, @Nullable KeyFile own) {

    /**
     * Reads the files and creates a context from them.
     *
     * @throws IOException if a file cannot be read
     * @throws InputException if a file is malformed, or its password is incorrect
     */
    public SSLContext context() throws IOException {
        return new TlsConfigs(ClientConfig.none(), this).context();
    }
}
