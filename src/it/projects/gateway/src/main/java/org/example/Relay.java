package org.example;

import dev.wirecord.netty.KafkaFrameDecoder;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/** Sends the filtered requests of one client to a broker, and its responses back into the filters. */
final class Relay extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = System.getLogger(Relay.class.getName());

    private final InetSocketAddress address;
    private ChannelFuture broker;

    Relay(InetSocketAddress address) {
        this.address = address;
    }

    @Override
    public void channelRead(ChannelHandlerContext client, Object frame) {
        if (broker == null) { // Only now, so that a client that fails authentication costs no broker connection.
            broker = connect(client);
        }
        // The frame counts against the client's in-flight limits until it is written, which is the back pressure.
        broker.addListener(connected -> {
            if (connected.isSuccess()) {
                broker.channel().write(frame);
            } else {
                ReferenceCountUtil.release(frame);
            }
        });
    }

    private ChannelFuture connect(ChannelHandlerContext client) {
        return new Bootstrap()
                .group(client.channel().eventLoop())
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new KafkaFrameDecoder(), new Responses(client));
                    }
                })
                .connect(address)
                .addListener(connected -> {
                    if (!connected.isSuccess()) {
                        LOG.log(Level.WARNING, "Cannot connect to " + address + ": " + connected.cause());
                        client.close();
                    }
                });
    }

    private void whenConnected(Consumer<Channel> action) {
        if (broker != null) {
            broker.addListener(connected -> {
                if (connected.isSuccess()) {
                    action.accept(broker.channel());
                }
            });
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext client) {
        whenConnected(Channel::flush);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext client) {
        whenConnected(channel -> channel.config().setAutoRead(client.channel().isWritable()));
    }

    @Override
    public void channelInactive(ChannelHandlerContext client) {
        // Not at once, because requests with acks=0 may still be on their way.
        whenConnected(channel -> channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext client, Throwable cause) {
        log(client, cause); // KafkaFilterHandler closes the channel.
    }

    private static void log(ChannelHandlerContext ctx, Throwable cause) {
        LOG.log(cause instanceof IOException ? Level.DEBUG : Level.INFO, "Closing " + ctx.channel() + ": " + cause);
    }

    private static final class Responses extends ChannelInboundHandlerAdapter {
        private final ChannelHandlerContext client;

        Responses(ChannelHandlerContext client) {
            this.client = client;
        }

        @Override
        public void channelRead(ChannelHandlerContext broker, Object frame) {
            client.write(frame);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext broker) {
            client.flush();
        }

        @Override
        public void channelInactive(ChannelHandlerContext broker) {
            client.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext broker, Throwable cause) {
            log(broker, cause);
            broker.close();
        }
    }
}
