package org.example.frontend;

import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.netty.*;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.*;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.util.List;

/** Serves a {@link Broker} on Netty. The arguments are the port, and the names of the topics. */
public final class FrontEnd {
    private FrontEnd() {}

    @SuppressWarnings({"deprecation", "AddressSelection"}) // Netty 4.1 lacks the replacement of NioEventLoopGroup.
    public static void main(String[] args) {
        var address = new InetSocketAddress("127.0.0.1", Integer.parseInt(args[0]));
        var broker = new Broker(List.of(args).subList(1, args.length), () -> address);
        var chain = FilterChain.of(broker.handlers());
        var server = new ServerBootstrap().group(new io.netty.channel.nio.NioEventLoopGroup());
        server.channel(NioServerSocketChannel.class).childHandler(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel client) {
                var filters = KafkaFilterHandler.builder(chain).build();
                client.pipeline().addLast(new KafkaFrameDecoder(), filters);
            }
        });
        var unused = server.bind(address).syncUninterruptibly();
    }
}
