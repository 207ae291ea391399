package dev.wirecord.explorer.send;

import dev.wirecord.explorer.input.InputException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.UnrecoverableKeyException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * What TLS needs besides what Java brings.
 *
 * @param trusted the certificates that vouch for the broker, or null for those that Java trusts
 * @param own the certificate and key that the client shows, or null when it has none
 */
public record TlsFiles(@Nullable KeyFile trusted, @Nullable KeyFile own) {

    /**
     * Reads the files.
     *
     * @throws IOException when one cannot be read
     * @throws InputException when one is not what it should be
     */
    public SSLContext context() throws IOException {
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted == null ? null : trusted.read());
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            if (own == null) {
                keys.init(null, null);
            } else {
                keys.init(own.readWithKey(), own.keyPassword());
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (UnrecoverableKeyException e) {
            throw new InputException("The key in " + own + " has another password than the file. Give it the same:"
                    + " keytool -keypasswd -keystore " + own + " -alias NAME");
        } catch (GeneralSecurityException e) {
            throw new InputException("The keys for TLS cannot be used: " + e.getMessage());
        }
    }
}
