package org.example;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.netty.KafkaFrameDecoder;
import dev.wirecord.netty.KafkaRelay;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Connects to one broker, and tracks whether it is up. A connection whose first response is missing or late starts health
 * checks, which repeat until the broker responds, so that no client has to find out whether it is back. Thread-safe.
 */
final class Upstream {

    private static final int FAILOVER_CONNECT_TIMEOUT_MILLIS = 5000;
    private static final int LATE_RESPONSE_SECONDS = 1;
    private static final int HEALTH_CHECK_TIMEOUT_SECONDS = 5;
    private static final int HEALTH_CHECK_BACKOFF_SECONDS = 1;

    /** ApiVersions v0 has an empty body, and needs no authentication. */
    private static final byte[] HEALTH_CHECK_REQUEST = FrameBytes.of(
            CodecRegistry.load().request(ApiKeys.API_VERSIONS).schema(), 0, 0, "gateway-health-check", new byte[0]);

    private final BrokerResolver resolver = new BrokerResolver();
    private final Bootstrap template;
    private final ReadLimits responseLimits;
    private final AtomicBoolean checking = new AtomicBoolean();
    private volatile boolean up = true;

    /** Keeps only the host name, because a broker's IP address can change, as at every restart on Kubernetes. */
    Upstream(InetSocketAddress broker, ReadLimits responseLimits) {
        this.responseLimits = responseLimits;
        this.template = new Bootstrap()
                .channel(NioSocketChannel.class)
                .remoteAddress(broker.getHostString(), broker.getPort())
                .resolver(resolver);
    }

    boolean isUp() {
        return up;
    }

    KafkaRelay newRelay(Channel client) {
        return new KafkaRelay(bootstrap(new ConnectionMonitor(client)));
    }

    /** Sets up the connections of both relays and health checks. For TLS to the broker, add an SslHandler here. */
    private Bootstrap bootstrap(ChannelHandler handler) {
        return template.clone().handler(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel broker) {
                KeepAlive.enable(broker);
                broker.pipeline().addLast(new KafkaFrameDecoder(responseLimits), handler);
            }
        });
    }

    private void checkHealth(EventLoop eventLoop) {
        if (eventLoop.isShuttingDown()) {
            return;
        }
        Promise<Boolean> responded = eventLoop.newPromise();
        Channel broker =
                bootstrap(new HealthCheck(responded)).group(eventLoop).connect().channel();
        Future<?> timeout =
                eventLoop.schedule(() -> responded.trySuccess(false), HEALTH_CHECK_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        responded.addListener(done -> {
            timeout.cancel(false);
            if (responded.getNow()) {
                // In this order, so that a concurrent failure cannot leave the broker down without health checks.
                checking.set(false);
                up = true;
            } else {
                up = false;
                resolver.useNextAddress();
                eventLoop.schedule(() -> checkHealth(eventLoop), HEALTH_CHECK_BACKOFF_SECONDS, TimeUnit.SECONDS);
            }
            if (broker.isOpen()) {
                broker.close();
            }
        });
    }

    /** Watches a relay's connection until its first response. */
    private final class ConnectionMonitor extends ChannelDuplexHandler {

        private final Channel client;
        private boolean responded;

        ConnectionMonitor(Channel client) {
            this.client = client;
        }

        @Override
        public void connect(
                ChannelHandlerContext broker, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
            // A single address keeps Netty's 30 seconds, which a burst of thousands of connections can need.
            if (resolver.hasSeveralAddresses()) {
                broker.channel().config().setConnectTimeoutMillis(FAILOVER_CONNECT_TIMEOUT_MILLIS);
            }
            broker.connect(remote, local, promise).addListener(connected -> {
                if (!connected.isSuccess()) {
                    markDown();
                }
            });
        }

        @Override
        public void channelRead(ChannelHandlerContext broker, Object response) {
            responded = true;
            broker.fireChannelRead(response);
        }

        @Override
        public void handlerAdded(ChannelHandlerContext broker) {
            // Unlike channelInactive, this covers a failed DNS lookup.
            broker.channel().closeFuture().addListener(closed -> {
                // The relay also closes this connection when its client disconnects.
                if (!responded && client.isActive()) {
                    markDown();
                }
            });
            // The request may be a long poll, so only a health check can tell whether the broker hangs.
            broker.executor().schedule(this::startHealthChecks, LATE_RESPONSE_SECONDS, TimeUnit.SECONDS);
        }

        private void markDown() {
            up = false;
            startHealthChecks();
        }

        private void startHealthChecks() {
            if (!responded && checking.compareAndSet(false, true)) {
                checkHealth(client.eventLoop());
            }
        }
    }

    /** Sends ApiVersions, and reports whether a response arrives before the connection ends. */
    private static final class HealthCheck extends SimpleChannelInboundHandler<ByteBuf> {

        private final Promise<Boolean> responded;

        HealthCheck(Promise<Boolean> responded) {
            this.responded = responded;
        }

        @Override
        public void channelActive(ChannelHandlerContext broker) {
            broker.writeAndFlush(Unpooled.wrappedBuffer(HEALTH_CHECK_REQUEST));
        }

        @Override
        protected void channelRead0(ChannelHandlerContext broker, ByteBuf response) {
            responded.trySuccess(true);
        }

        @Override
        public void channelUnregistered(ChannelHandlerContext broker) {
            responded.trySuccess(false);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext broker, Throwable cause) {
            responded.trySuccess(false);
        }
    }
}
