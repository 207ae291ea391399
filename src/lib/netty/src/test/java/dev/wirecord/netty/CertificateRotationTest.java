package dev.wirecord.netty;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.KeyStore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A second {@link SSLContext#init} changes the certificate of new connections, and leaves open ones working. */
@Tag("slow")
class CertificateRotationTest extends KafkaApiFixture {

    private static KeyStore first;
    private static KeyStore second;

    private final Filter store =
            Filter.serve(ProduceRequest.class, 3, 12, (request, context) -> completedFuture(result(KafkaError.NONE)));
    private SSLContext tls;

    @BeforeAll
    static void createCertificates() throws Exception {
        first = TestTls.selfSignedKeyStore();
        second = TestTls.selfSignedKeyStore();
    }

    @BeforeEach
    void createContext() throws Exception {
        tls = SSLContext.getInstance("TLS");
        TestTls.init(tls, first);
    }

    @Test
    void onTheServer() throws Exception {
        assertRotates(start(KafkaServer.service().tls(tls).filter(store)));
    }

    @Test
    void onTheProxy() throws Exception {
        try (MockBroker broker = MockBroker.start();
                KafkaProxy proxy = KafkaProxy.builder(broker.address())
                        .tls(tls)
                        .filter(store)
                        .start()) {
            assertRotates(socketAddress(proxy.address()));
        }
    }

    @Test
    void onNetty() throws Exception {
        assertRotates(listen(client -> {
            SSLEngine engine = tls.createSSLEngine();
            engine.setUseClientMode(false);
            client.pipeline()
                    .addLast(
                            new SslHandler(engine),
                            new KafkaFrameDecoder(),
                            KafkaFilterHandler.builder(FilterChain.of(store)).build());
        }));
    }

    private void assertRotates(InetSocketAddress server) throws Exception {
        try (SSLSocket before = connectTrusting(server, first)) {
            assertServedWith(first, before);
            TestTls.init(tls, second);
            try (SSLSocket after = connectTrusting(server, second)) {
                assertServedWith(second, after);
            }
            assertServedWith(first, before);
        }
    }

    private static SSLSocket connectTrusting(InetSocketAddress server, KeyStore trusted) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        TestTls.init(context, trusted);
        Socket plain = connect(server);
        return (SSLSocket) context.getSocketFactory().createSocket(plain, "localhost", plain.getPort(), true);
    }

    private static void assertServedWith(KeyStore expected, SSLSocket client) throws Exception {
        assertEquals(
                result(KafkaError.NONE),
                call(client, ApiKeys.PRODUCE, 9, request(1).build()));
        assertEquals(expected.getCertificate("mykey"), client.getSession().getPeerCertificates()[0]);
    }
}
