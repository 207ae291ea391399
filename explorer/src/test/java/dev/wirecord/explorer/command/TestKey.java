package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.support.JdkCommand;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A certificate for 127.0.0.1 that signs itself, with its key.
 *
 * @param store the key store that has both
 * @param passwordFile the file that contains the key store password
 * @param certificatePem the certificate alone
 * @param bothPem both
 */
record TestKey(Path store, Path passwordFile, Path certificatePem, Path bothPem) {

    private static final char[] PASSWORD = "changeit".toCharArray();

    /** Speeds up keytool and each load of the key store, whose key derivations have 10,000 iterations by default. */
    private static final List<String> FAST_KEYTOOL = List.of(
            "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
            "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
            "-J-Dkeystore.pkcs12.macIterationCount=1");

    static TestKey create(Path folder) throws Exception {
        return create(folder, "EC", "ip:127.0.0.1");
    }

    static TestKey create(Path folder, String algorithm, String subjectAltName) throws Exception {
        Path store = folder.resolve("broker.p12");
        String options = "-genkeypair -alias broker -keyalg " + algorithm + " -dname CN=broker -ext san="
                + subjectAltName + " -storetype PKCS12" + " -storepass " + new String(PASSWORD) + " -keystore";
        List<String> command = JdkCommand.tool("keytool", options.split(" "));
        command.add(store.toString());
        command.addAll(FAST_KEYTOOL);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), Charset.defaultCharset());
        assertEquals(0, process.waitFor(), output);

        KeyStore read = KeyStore.getInstance(store.toFile(), PASSWORD);
        String certificate = pem("CERTIFICATE", read.getCertificate("broker").getEncoded());
        String key = pem("PRIVATE KEY", read.getKey("broker", PASSWORD).getEncoded());
        return new TestKey(
                store,
                Files.writeString(folder.resolve("password"), new String(PASSWORD) + "\n"),
                Files.writeString(folder.resolve("certificate.pem"), certificate),
                Files.writeString(folder.resolve("both.pem"), key + certificate));
    }

    static String pem(String name, byte[] content) {
        return "-----BEGIN " + name + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + name
                + "-----\n";
    }

    /** What a server needs that has this certificate and trusts it alone. */
    SSLContext identity() throws Exception {
        KeyStore read = KeyStore.getInstance(store.toFile(), PASSWORD);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(read);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(read, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}
