package dev.wirecord.jmh.service;

import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.netty.KafkaFilterHandler;
import dev.wirecord.netty.KafkaFrameDecoder;
import dev.wirecord.netty.KafkaRelay;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.TimeUnit;

/** How a client reaches a server. A gateway has one filter, which forwards every request. */
public enum Route {
    DIRECT,
    PROXY,
    /** A relay on Netty. */
    RELAY;

    /** An address for clients, and what stops listening on it. */
    record Opened(String address, Runnable close) {}

    private static final Filter FORWARDING = (request, context, next) -> next.send(request);

    Opened open(String server) {
        return switch (this) {
            case DIRECT -> new Opened(server, () -> {});
            case PROXY -> {
                KafkaProxy proxy = KafkaProxy.builder(server)
                        .filter(FORWARDING)
                        .history(false)
                        .start();
                yield new Opened(proxy.address(), proxy::close);
            }
            case RELAY -> relay(URI.create("kafka://" + server));
        };
    }

    private static Opened relay(URI server) {
        FilterChain chain = FilterChain.of(FORWARDING);
        InetSocketAddress upstream = new InetSocketAddress(server.getHost(), server.getPort());
        EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        InetSocketAddress local = (InetSocketAddress) new ServerBootstrap()
                .group(threads)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel client) {
                        client.pipeline()
                                .addLast(
                                        new KafkaFrameDecoder(),
                                        KafkaFilterHandler.builder(chain).build(),
                                        new KafkaRelay(upstream));
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel()
                .localAddress();
        return new Opened(
                local.getHostString() + ":" + local.getPort(),
                () -> threads.shutdownGracefully(0, 10, TimeUnit.SECONDS).awaitUninterruptibly());
    }
}
