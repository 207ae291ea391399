package dev.wirecord.netty;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The broker's certificate is trusted, and is for localhost and 127.0.0.1. */
class HostNameVerificationTest extends KafkaApiFixture {

    private final AtomicInteger requests = new AtomicInteger();

    @ParameterizedTest
    @EnumSource(names = {"JDK", "OPENSSL"})
    void verifiesTheHostOfTheSslHandler(SslProvider provider) throws Exception {
        SslContext tls = clientContext(provider, null);

        assertTrue(isRelayed("localhost", adding(tls.newHandler(ByteBufAllocator.DEFAULT, "localhost", 1))));
        assertTrue(isRelayed("localhost", adding(tls.newHandler(ByteBufAllocator.DEFAULT, "127.0.0.1", 1))));
        assertFalse(isRelayed("localhost", adding(tls.newHandler(ByteBufAllocator.DEFAULT, "other.test", 1))));
        assertEquals(2, requests.get());
    }

    @ParameterizedTest
    @CsvSource({"JDK,", "JDK, HTTPS", "OPENSSL,", "OPENSSL, HTTPS"})
    void verifiesTheHostOfTheAddressIfTheSslHandlerHasNone(SslProvider provider, String algorithm) throws Exception {
        SslContext tls = clientContext(provider, algorithm);

        assertTrue(isRelayed("localhost", adding(tls.newHandler(ByteBufAllocator.DEFAULT))));
        assertTrue(isRelayed("localhost.", adding(tls.newHandler(ByteBufAllocator.DEFAULT))));
        assertFalse(isRelayed("other.test", adding(tls.newHandler(ByteBufAllocator.DEFAULT))));
        assertFalse(isRelayed("other.test.", adding(tls.newHandler(ByteBufAllocator.DEFAULT))));
        assertEquals(2, requests.get());
    }

    @ParameterizedTest
    @EnumSource(names = {"JDK", "OPENSSL"})
    void anEmptyAlgorithmTurnsTheVerificationOff(SslProvider provider) throws Exception {
        SslContext tls = clientContext(provider, "");

        assertTrue(isRelayed("other.test", adding(tls.newHandler(ByteBufAllocator.DEFAULT, "other.test", 1))));
        assertTrue(isRelayed("127.0.0.1", adding(tls.newHandler(ByteBufAllocator.DEFAULT))));
    }

    @ParameterizedTest
    @CsvSource({"localhost, true", "other.test, false"})
    void verifiesAPlainEngineThatIsAddedAtTheConnect(String host, boolean isRelayed) throws Exception {
        ChannelHandler late = new ChannelOutboundHandlerAdapter() {
            @Override
            public void connect(
                    ChannelHandlerContext ctx, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
                ctx.pipeline().addFirst(plainHandler());
                var _ = ctx.connect(remote, local, promise);
            }
        };

        assertEquals(isRelayed, isRelayed(host, late));
    }

    @Test
    void anIpAddressMustBePassedToTheSslHandler() throws Exception {
        assertFalse(isRelayed("127.0.0.1", adding(plainHandler())));
        assertEquals(0, requests.get());

        InetSocketAddress address = InetSocketAddress.createUnresolved("127.0.0.1", 1);
        EmbeddedChannel channel = new EmbeddedChannel(new HostNameVerification(address), plainHandler());
        assertEquals(
                "the broker's host name cannot be verified, because the SslHandler has no host, and the broker's address has"
                        + " no name. Build the SslContext with endpointIdentificationAlgorithm(\"HTTPS\"), and call its"
                        + " newHandler(allocator, host, port). To accept a certificate for any host, use \"\" as the algorithm",
                channel.connect(address).cause().getMessage());
        channel.finishAndReleaseAll();
    }

    /** An embedded channel is active from the start, so its handshake starts early, as with TCP Fast Open. */
    @Test
    void failsIfTheHandshakeHasStartedWithoutVerification() {
        InetSocketAddress address = InetSocketAddress.createUnresolved("localhost", 1);
        EmbeddedChannel channel = new EmbeddedChannel(new HostNameVerification(address), plainHandler());

        String message = channel.connect(address).cause().toString();

        assertTrue(message.contains("because the TLS handshake has started before the connect."), message);
        channel.finishAndReleaseAll();
    }

    private static SslHandler plainHandler() {
        SSLEngine engine = TestTls.CONTEXT.createSSLEngine();
        engine.setUseClientMode(true);
        return new SslHandler(engine);
    }

    private static SslContext clientContext(SslProvider provider, @Nullable String algorithm) throws IOException {
        assumeTrue(provider == SslProvider.JDK || OpenSsl.isAvailable(), "the native library is missing");
        return SslContextBuilder.forClient()
                .sslProvider(provider)
                .trustManager((X509Certificate) TestTls.CERTIFICATE)
                .endpointIdentificationAlgorithm(algorithm)
                .build();
    }

    private static ChannelHandler adding(SslHandler tls) {
        return initializer(channel -> channel.pipeline().addLast(tls));
    }

    /** Sends a request through a relay to a broker on the loopback address, which gets the host name without a lookup. */
    private boolean isRelayed(String host, ChannelHandler handler) throws IOException {
        FilterChain service = FilterChain.of(Filter.serve(ProduceRequest.class, 3, 12, (_, _) -> {
            requests.incrementAndGet();
            return completedFuture(result(KafkaError.NONE));
        }));
        InetSocketAddress broker =
                listen(channel -> addFilters(channel, service).pipeline().addFirst(TestTls.handler(false)));
        InetAddress named = InetAddress.getByAddress(host, broker.getAddress().getAddress());
        Bootstrap bootstrap =
                new Bootstrap().remoteAddress(named, broker.getPort()).handler(handler);
        InetSocketAddress gateway = listen(
                channel -> addFilters(channel, FilterChain.of()).pipeline().addLast(new KafkaRelay(bootstrap)));
        try (Socket client = connect(gateway)) {
            return result(KafkaError.NONE)
                    .equals(call(client, ApiKeys.PRODUCE, 9, request(1).build()));
        } catch (IOException closed) {
            return false;
        }
    }

    private static Channel addFilters(Channel channel, FilterChain chain) {
        return channel.pipeline()
                .addLast(
                        new KafkaFrameDecoder(),
                        KafkaFilterHandler.builder(chain).build())
                .channel();
    }
}
