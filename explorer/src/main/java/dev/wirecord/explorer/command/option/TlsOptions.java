package dev.wirecord.explorer.command.option;

import dev.wirecord.explorer.send.KeyFile;
import dev.wirecord.explorer.send.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whether a command speaks TLS, and with which certificates. */
public final class TlsOptions {

    @Option(
            names = "--tls",
            description =
                    "Speak TLS, and trust the certificates that Java trusts. With --truststore or --keystore it is not needed.")
    private boolean tls;

    @Option(
            names = "--truststore",
            paramLabel = "FILE",
            description = "Trust the certificates in a file: PEM, PKCS12 or JKS.")
    private @Nullable Path truststore;

    @Option(
            names = "--truststore-password-file",
            paramLabel = "FILE",
            description = "The file with its password; otherwise it is in WIRECORD_TRUSTSTORE_PASSWORD.")
    private @Nullable Path truststorePassword;

    @Option(
            names = "--keystore",
            paramLabel = "FILE",
            description = "Show the broker the certificate in a file that has its key, too: PEM, PKCS12 or JKS.")
    private @Nullable Path keystore;

    @Option(
            names = "--keystore-password-file",
            paramLabel = "FILE",
            description = "The file with its password; otherwise it is in WIRECORD_KEYSTORE_PASSWORD.")
    private @Nullable Path keystorePassword;

    /** What TLS needs, or null where it is not spoken. */
    public @Nullable TlsFiles files() throws IOException {
        if (!tls && truststore == null && keystore == null) {
            return null;
        }
        return new TlsFiles(
                file(truststore, truststorePassword, "WIRECORD_TRUSTSTORE_PASSWORD"),
                file(keystore, keystorePassword, "WIRECORD_KEYSTORE_PASSWORD"));
    }

    public static @Nullable KeyFile file(@Nullable Path path, @Nullable Path password, String variable)
            throws IOException {
        return path == null ? null : new KeyFile(path, Secret.read(password, variable));
    }
}
