package dev.wirecord.netty;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.BootstrapConfig;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.resolver.AddressResolverGroup;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;

/** A connection to a broker with an event loop of its own, because a loop that is shutting down closes every new channel. */
final class ShutdownConnection {

    /** Bounds the delay that an unreachable broker adds to the shutdown. The limits of several connections overlap. */
    private static final int TIMEOUT_SECONDS = 5;

    private final long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);

    @SuppressWarnings("deprecation") // Netty 4.1 lacks its replacement.
    private final EventLoopGroup loop = new io.netty.channel.nio.NioEventLoopGroup(
            1, new DefaultThreadFactory("wirecord-relay-shutdown", /* daemon= */ true));

    private final ChannelFuture future;

    /** Connects with the config's settings, but always with NIO, which is the only transport that every program has. */
    ShutdownConnection(BootstrapConfig config, ChannelHandler handler) {
        future = copyWithoutTransport(config)
                .group(loop)
                .channel(NioSocketChannel.class)
                .handler(handler)
                .connect();
    }

    ChannelFuture future() {
        return future;
    }

    /** Blocks until the channel has closed or the timeout has expired, and then shuts down the event loop. */
    void awaitClose() {
        long remaining = deadlineNanos - System.nanoTime();
        var _ = future.channel().closeFuture().awaitUninterruptibly(remaining, TimeUnit.NANOSECONDS);
        var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    /** Copies each setting, because the channel type of a cloned bootstrap cannot be changed. */
    @SuppressWarnings("unchecked") // Each value has the type of its key.
    private static Bootstrap copyWithoutTransport(BootstrapConfig config) {
        Bootstrap copy = new Bootstrap().remoteAddress(config.remoteAddress()).localAddress(config.localAddress());
        config.options().forEach((option, value) -> copy.option((ChannelOption<Object>) option, value));
        config.attrs().forEach((key, value) -> copy.attr((AttributeKey<Object>) key, value));
        AddressResolverGroup<?> resolver = config.resolver();
        return resolver == null ? copy.disableResolver() : copy.resolver(resolver);
    }
}
