package dev.wirecord.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.support.JdkCommand;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** One self-signed certificate, which clients and servers both present and trust. */
final class TestTls {

    static final SSLContext CONTEXT;
    static final Certificate CERTIFICATE;

    private static final String PASSWORD = "changeit";

    static {
        try {
            KeyStore store = selfSignedKeyStore();
            CONTEXT = SSLContext.getInstance("TLS");
            init(CONTEXT, store);
            CERTIFICATE = store.getCertificate("mykey");
        } catch (IOException | GeneralSecurityException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private TestTls() {}

    static SslHandler handler(boolean isClient) {
        SSLEngine engine = isClient ? CONTEXT.createSSLEngine("localhost", -1) : CONTEXT.createSSLEngine();
        engine.setUseClientMode(isClient);
        return new SslHandler(engine);
    }

    /** Layers TLS over a socket, which stays open when the result is closed. */
    static SSLSocket client(Socket plain, String protocol) throws IOException {
        SSLSocket socket =
                (SSLSocket) CONTEXT.getSocketFactory().createSocket(plain, "localhost", plain.getPort(), false);
        socket.setEnabledProtocols(new String[] {protocol});
        return socket;
    }

    /** Makes a context present and trust the certificate of a key store. */
    static void init(SSLContext context, KeyStore store) throws GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    }

    static KeyStore selfSignedKeyStore() throws IOException, GeneralSecurityException, InterruptedException {
        Path directory = Files.createTempDirectory("tls");
        Path file = directory.resolve("alice.p12");
        try {
            List<String> command = JdkCommand.tool("keytool", "-genkeypair", "-keyalg", "EC", "-dname", "CN=alice");
            command.addAll(List.of("-storepass", PASSWORD, "-keystore", file.toString()));
            command.addAll(List.of("-ext", "san=dns:localhost,ip:127.0.0.1"));
            Process keytool =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(keytool.getInputStream().readAllBytes(), Charset.defaultCharset());
            assertEquals(0, keytool.waitFor(), output);
            return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        } finally {
            Files.deleteIfExists(file);
            Files.delete(directory);
        }
    }
}
