package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.support.JdkCommand;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A certificate for 127.0.0.1 that signs itself.
 *
 * @param keyStore the file with the certificate and its key
 */
record TestCertificate(Path keyStore) {

    static final String PASSWORD = "changeit";

    /** Speeds up keytool and each load of the key store, whose key derivations have 10,000 iterations by default. */
    private static final List<String> FAST_KEYTOOL = List.of(
            "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
            "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
            "-J-Dkeystore.pkcs12.macIterationCount=1");

    static TestCertificate create(Path folder) throws Exception {
        Path keyStore = folder.resolve("broker.p12");
        ProcessBuilder builder = new ProcessBuilder(JdkCommand.tool(
                "keytool",
                "-genkeypair",
                "-alias",
                "broker",
                "-keyalg",
                "EC",
                "-dname",
                "CN=broker",
                "-ext",
                "san=ip:127.0.0.1",
                "-storetype",
                "PKCS12",
                "-keystore",
                keyStore.toString(),
                "-storepass",
                PASSWORD));
        builder.command().addAll(FAST_KEYTOOL);
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), Charset.defaultCharset());
        assertEquals(0, process.waitFor(), output);
        return new TestCertificate(keyStore);
    }

    /** What a client needs to trust the certificate. */
    SSLContext trust() throws Exception {
        return trust("TLS");
    }

    SSLContext trust(String protocol) throws Exception {
        return context(false, protocol);
    }

    /** What the certificate's owner needs, who trusts nobody else. */
    SSLContext identity() throws Exception {
        return context(true, "TLS");
    }

    private SSLContext context(boolean withKey, String protocol) throws Exception {
        return init(SSLContext.getInstance(protocol), withKey, this);
    }

    /** Loads this certificate's key into a new or used context, which then trusts only the given certificate. */
    SSLContext loadInto(SSLContext context, TestCertificate trusted) throws Exception {
        return init(context, true, trusted);
    }

    private KeyStore load() throws Exception {
        return KeyStore.getInstance(keyStore.toFile(), PASSWORD.toCharArray());
    }

    private SSLContext init(SSLContext context, boolean withKey, TestCertificate trusted) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted.load());
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(load(), PASSWORD.toCharArray());
        context.init(withKey ? keys.getKeyManagers() : null, trust.getTrustManagers(), null);
        return context;
    }
}
