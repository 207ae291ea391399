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

/**
 * Runs one connection to a broker on an event loop of its own, because a loop that is shutting down closes every new channel.
 * The thread is not a daemon, so that the JVM waits for the last writes. It ends with the connection, or at the close timeout.
 */
final class DedicatedEventLoop {

    private DedicatedEventLoop() {}

    /** Connects with the config's settings, but always with NIO, which is the only transport that every program has. */
    static ChannelFuture connect(BootstrapConfig config, ChannelHandler handler) {
        @SuppressWarnings("deprecation") // Netty 4.1 lacks its replacement.
        EventLoopGroup loop =
                new io.netty.channel.nio.NioEventLoopGroup(1, new DefaultThreadFactory("wirecord-relay-shutdown"));
        Runnable stop = () -> {
            var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        };
        var _ = loop.schedule(stop, FilterSession.CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        ChannelFuture connection = copyWithoutTransport(config)
                .group(loop)
                .channel(NioSocketChannel.class)
                .handler(handler)
                .connect();
        connection.channel().closeFuture().addListener(closed -> stop.run());
        return connection;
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
