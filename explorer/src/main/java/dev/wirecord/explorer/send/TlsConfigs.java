package dev.wirecord.explorer.send;

import dev.wirecord.explorer.input.InputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.UnrecoverableKeyException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Builds an {@link SSLContext} from a client config. Stores from command-line options replace those of the config. */
final class TlsConfigs {

    private static final String TRUST_CONFIGS =
            "ssl\\.(truststore\\.(location|password|type|certificates)|ca\\.(location|pem))";
    private static final String KEY_CONFIGS = "ssl\\.(keystore\\.(location|password|type|key|certificate\\.chain)"
            + "|key\\.(location|password|pem)|certificate\\.(location|pem))";

    private final ClientConfig config;
    private final TlsFiles options;

    TlsConfigs(ClientConfig config, TlsFiles options) {
        this.config = config;
        this.options = options;
    }

    static boolean isTls(String name) {
        return name.startsWith("ssl.") || name.startsWith("enable.ssl.");
    }

    /** Returns whether the client has a certificate. */
    boolean hasKey() {
        return options.own() != null || keyConfig().isPresent();
    }

    private Optional<String> keyConfig() {
        return config.oneOf("ssl.keystore.location", "ssl.keystore.key", "ssl.key.location", "ssl.key.pem");
    }

    SSLContext context() throws IOException {
        choice("enable.ssl.certificate.verification", "true");
        try {
            SSLContext context = instance("ssl.protocol", "TLS", SSLContext::getInstance);
            context.init(keyManagers(), trustManagers(), null);
            SSLParameters supported = context.getSupportedSSLParameters();
            SSLParameters enabled = context.getDefaultSSLParameters();
            // Handshakes skip the protocols that the JDK has disabled, as they do in Kafka's clients.
            Optional<String[]> protocols = list("ssl.enabled.protocols", supported.getProtocols());
            Optional<String[]> ciphers = list("ssl.cipher.suites", supported.getCipherSuites());
            protocols.ifPresent(enabled::setProtocols);
            ciphers.ifPresent(enabled::setCipherSuites);
            return protocols.isPresent() || ciphers.isPresent() ? new RestrictedContext(context, enabled) : context;
        } catch (GeneralSecurityException e) {
            throw new InputException("Cannot use the TLS keys: " + e.getMessage());
        }
    }

    private TrustManager[] trustManagers() throws IOException, GeneralSecurityException {
        TrustManagerFactory factory = instance(
                "ssl.trustmanager.algorithm",
                TrustManagerFactory.getDefaultAlgorithm(),
                TrustManagerFactory::getInstance);
        factory.init(options.trusted() != null ? options.trusted().read() : trustStore());
        // What remains was replaced by an option, or is the password or type of a store that is not used.
        config.takeUnread(name -> name.matches(TRUST_CONFIGS));
        String check = "ssl.endpoint.identification.algorithm";
        boolean skipsHostName = config.raw(check).equals(Optional.of(""))
                || choice(check, "https", "none").equals("none");
        return skipsHostName ? AnyHostName.wrap(factory.getTrustManagers()) : factory.getTrustManagers();
    }

    /** Returns null for the JDK's trust store. */
    private @Nullable KeyStore trustStore() throws IOException, GeneralSecurityException {
        choice("ssl.truststore.type", "JKS", "PKCS12", "PEM");
        String name = config.oneOf(
                        "ssl.truststore.location", "ssl.truststore.certificates", "ssl.ca.location", "ssl.ca.pem")
                .orElse("");
        if (name.isEmpty() || config.get(name).equals(Optional.of("probe"))) {
            return null;
        }
        if (name.equals("ssl.truststore.location")) {
            return new KeyFile(file(name), config.get("ssl.truststore.password").orElse(null)).read();
        }
        KeyStore store = PemText.keyStore(pem(name), config.describe(name), null);
        if (store.size() == 0) {
            throw config.error(name + " must have at least one PEM certificate, but has none.");
        }
        return store;
    }

    private KeyManager[] keyManagers() throws IOException, GeneralSecurityException {
        KeyManagerFactory factory = instance(
                "ssl.keymanager.algorithm", KeyManagerFactory.getDefaultAlgorithm(), KeyManagerFactory::getInstance);
        KeyFile own = options.own();
        if (own == null) {
            initFromConfig(factory);
        } else {
            try {
                factory.init(own.readWithKey(), own.keyPassword());
            } catch (UnrecoverableKeyException e) {
                throw new InputException("The key in " + own + " must have the same password as the key store. Change"
                        + " it with: keytool -keypasswd -keystore " + own + " -alias NAME");
            }
        }
        config.takeUnread(name -> name.matches(KEY_CONFIGS));
        return factory.getKeyManagers();
    }

    private void initFromConfig(KeyManagerFactory factory) throws IOException, GeneralSecurityException {
        choice("ssl.keystore.type", "JKS", "PKCS12", "PEM");
        String key = keyConfig().orElse("");
        Optional<String> chain =
                config.oneOf("ssl.keystore.certificate.chain", "ssl.certificate.location", "ssl.certificate.pem");
        Optional<String> keyPassword = config.get("ssl.key.password");
        if (chain.isPresent() && (key.isEmpty() || key.equals("ssl.keystore.location"))) {
            throw config.error(chain.get() + " requires its key in ssl.keystore.key, ssl.key.location or ssl.key.pem.");
        }
        if (key.isEmpty()) {
            factory.init(null, null);
        } else if (key.equals("ssl.keystore.location")) {
            Path path = file(key);
            Optional<String> storePassword = config.get("ssl.keystore.password");
            String password = keyPassword.or(() -> storePassword).orElse("");
            KeyFile store = new KeyFile(path, KeyFile.isPem(path) ? password : storePassword.orElse(null));
            try {
                factory.init(store.readWithKey(), password.toCharArray());
            } catch (UnrecoverableKeyException e) {
                throw config.error("ssl.key.password must be the password of the key in " + path + ".");
            }
        } else {
            String certificates = chain.orElseThrow(() -> config.error(key + " requires its certificate in"
                    + " ssl.keystore.certificate.chain, ssl.certificate.location or ssl.certificate.pem."));
            String password = keyPassword.orElse("");
            KeyStore store = PemText.keyStore(pem(key) + pem(certificates), config.describe(key), password);
            if (!KeyFile.hasKey(store)) {
                throw config.error(key + " must have a PEM private key, but has none.");
            }
            factory.init(store, password.toCharArray());
        }
    }

    /** Returns PEM text from a config's value, from the file that it names, or from all files of a directory. */
    private String pem(String name) throws IOException {
        if (!name.endsWith(".location")) {
            return config.get(name).orElse("").replace("\\n", "\n");
        }
        Path path = path(name);
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.isDirectory(path) ? Files.list(path) : Stream.of(path)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return text.toString();
    }

    private Path file(String name) {
        Path path = path(name);
        if (Files.isDirectory(path)) {
            throw config.error(name + " must be a file, but " + path + " is a directory.");
        }
        return path;
    }

    private Path path(String name) {
        String value = config.get(name).orElse("");
        try {
            if (Files.isReadable(Path.of(value))) {
                return Path.of(value);
            }
        } catch (InvalidPathException e) {
            // Reported below, like any other file that cannot be opened.
        }
        boolean isPem = value.contains("-----BEGIN ");
        throw config.error(
                name + " must be a readable file, but was " + (isPem ? "PEM text" : ClientConfig.shown(value)) + ".");
    }

    /** Returns the config's value in lower case, or "" if it is not set. */
    private String choice(String name, String... allowed) {
        String value = config.get(name).orElse("");
        if (!value.isEmpty() && Stream.of(allowed).noneMatch(value::equalsIgnoreCase)) {
            throw config.error(
                    name + " must be " + String.join(" or ", allowed) + ", but was " + ClientConfig.shown(value) + ".");
        }
        return value.toLowerCase(Locale.ROOT);
    }

    private Optional<String[]> list(String name, String[] supported) {
        Optional<String[]> values = config.get(name).map(value -> value.split("\\s*,\\s*"));
        List<String> unknown = values.stream()
                .flatMap(Arrays::stream)
                .filter(value -> !Arrays.asList(supported).contains(value))
                .toList();
        if (!unknown.isEmpty()) {
            throw config.error(name + " must list names that this JDK supports, but has "
                    + ClientConfig.shown(String.join(", ", unknown)) + ".");
        }
        return values;
    }

    private interface Algorithms<T> {
        T get(String algorithm) throws NoSuchAlgorithmException;
    }

    private <T> T instance(String name, String defaultAlgorithm, Algorithms<T> algorithms) {
        String algorithm = config.get(name).orElse(defaultAlgorithm);
        try {
            return algorithms.get(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw config.error(name + " must be supported by this JDK, but was " + ClientConfig.shown(algorithm) + ".");
        }
    }
}
