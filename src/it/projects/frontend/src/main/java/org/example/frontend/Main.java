package org.example.frontend;

import dev.wirecord.net.filter.*;
import dev.wirecord.netty.*;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.*;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;

/** Serves a {@link Broker} on Netty. It needs no shutdown, because everything that it has acknowledged is on disk. */
public final class Main {
    public static void main(String[] args) throws IOException {
        if (args.length != 3) {
            System.err.println("Usage: Main DIRECTORY HOST PORT");
            System.exit(2);
        }
        var address = new InetSocketAddress(args[1], Integer.parseInt(args[2]));
        listen(address, new Broker(Path.of(args[0]), address, Log::force).handlers());
    }

    static void listen(InetSocketAddress address, List<Filter> filters) {
        // The JDK's logger opens the time zone database for its first message. If that message is "too many
        // open files", opening it fails, and the logger throws an Error from then on, which ends a Netty event
        // loop.
        ZoneId.systemDefault();
        // Without request timeouts, a JoinGroup could not wait for the other members.
        FilterChain chain = FilterChain.of(filters).withRequestTimeouts(true);
        var pipeline = new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel client) {
                var handler = KafkaFilterHandler.builder(chain).build();
                client.pipeline().addLast(new KafkaFrameDecoder(), handler);
            }
        };
        var threads = new MultiThreadIoEventLoopGroup(NioIoHandler.newFactory());
        var server = new ServerBootstrap().group(threads).channel(NioServerSocketChannel.class);
        try {
            server.childHandler(pipeline).bind(address).syncUninterruptibly();
        } catch (Exception e) {
            threads.shutdownGracefully();
            throw e;
        }
        System.out.println("Listening on " + address.getHostString() + ":" + address.getPort());
    }
}
