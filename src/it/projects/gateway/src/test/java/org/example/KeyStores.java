package org.example;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A key store with a self-signed certificate for each name, and one trust store with all of them. */
record KeyStores(Path directory) {

    static final String PASSWORD = "test-only";

    /** Set to 1, because every client loads two stores, and the default of 10,000 iterations would dominate the tests. */
    private static final List<String> ITERATION_COUNTS = List.of(
            "keystore.pkcs12.keyPbeIterationCount",
            "keystore.pkcs12.certPbeIterationCount",
            "keystore.pkcs12.macIterationCount");

    /** The gateway and its tenants. */
    static final KeyStores SHARED;

    static {
        try {
            SHARED = create(Files.createTempDirectory(Path.of("target"), "tls"), "gateway", "a", "b", "a.b");
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static KeyStores create(Path directory, String... names) throws Exception {
        KeyStores stores = new KeyStores(directory);
        List<Process> running = new ArrayList<>();
        for (String name : names) {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                    "-keystore",
                    stores.keys(name).toString()));
            String options =
                    "-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -alias key -ext san=ip:127.0.0.1 -dname CN="
                            + name + " -storepass " + PASSWORD;
            command.addAll(List.of(options.split(" ")));
            ITERATION_COUNTS.forEach(property -> command.add("-J-D" + property + "=1"));
            running.add(new ProcessBuilder(command).start());
        }
        ITERATION_COUNTS.forEach(property -> System.setProperty(property, "1"));
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        for (int i = 0; i < names.length; i++) {
            if (!running.get(i).waitFor(60, TimeUnit.SECONDS) || running.get(i).exitValue() != 0) {
                throw new IllegalStateException("keytool failed for " + names[i]);
            }
            trusted.setCertificateEntry(names[i], load(stores.keys(names[i])).getCertificate("key"));
        }
        try (OutputStream out = Files.newOutputStream(stores.trusted())) {
            trusted.store(out, PASSWORD.toCharArray());
        }
        return stores;
    }

    Path keys(String name) {
        return directory.resolve(name + ".p12");
    }

    Path trusted() {
        return directory.resolve("trusted.p12");
    }

    /** Returns a context with the key of a name, or without a key for null. */
    SSLContext context(String name) throws Exception {
        return init(SSLContext.getInstance("TLS"), name, trusted());
    }

    /** Loads the key of a name and a trust store into a new or used context. */
    SSLContext init(SSLContext context, String name, Path trustStore) throws Exception {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(name == null ? null : load(keys(name)), PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(load(trustStore));
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static KeyStore load(Path file) throws Exception {
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }
}
