package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.ApiVersionsResponse_ApiVersionBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataRequest_MetadataRequestTopicBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseBrokerBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponsePartitionBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseTopicBuilder;
import dev.wirecord.netty.KafkaFrameDecoder;
import dev.wirecord.netty.KafkaFrameEncoder;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Holds 5,000 connections through a gateway with a small heap. The broker is a stub, as the mock needs a thread for each. */
class ManyConnectionsTest {

    private static final int CONNECTIONS = 5000;
    private static final int PARTITIONS = 100;
    private static final int VERSION = 12;
    private static final int BROKER_PORT = 1;
    private static final CodecRegistry REGISTRY = CodecRegistry.load();
    private static final Frames FRAMES = new Frames(REGISTRY);

    private final EventLoopGroup brokerThread = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<Socket> clients = new ArrayList<>();
    private Process gateway;

    @AfterEach
    void stop() throws IOException {
        if (gateway != null) {
            gateway.destroyForcibly();
        }
        for (Socket client : clients) {
            client.close();
        }
        brokerThread.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theThreadCountDoesNotGrowAndTheHeapSuffices() throws IOException {
        assumeTrue(
                !(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix)
                        || unix.getMaxFileDescriptorCount() > 2 * CONNECTIONS + 200,
                "the limit on open files is too low");
        gateway = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:ActiveProcessorCount=2",
                        "-cp",
                        System.getProperty("java.class.path"),
                        GatewayProcess.class.getName(),
                        "0",
                        Integer.toString(startBroker()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        BufferedReader output = gateway.inputReader();
        int port = Integer.parseInt(output.readLine().split(":")[1]);

        int threadsForFew = threadsWith(50, port, output);
        int threadsForMany = threadsWith(CONNECTIONS, port, output);

        assertEquals(threadsForFew, threadsForMany);
    }

    private int threadsWith(int connections, int port, BufferedReader output) throws IOException {
        while (clients.size() < connections) {
            clients.add(new Socket("127.0.0.1", port));
        }
        requestMetadataOnAllConnections();
        gateway.getOutputStream().write('\n');
        gateway.getOutputStream().flush();
        String statistics = output.readLine();
        System.out.println(connections + " connections: " + statistics);
        return Integer.parseInt(statistics.split(" ")[0]);
    }

    private void requestMetadataOnAllConnections() throws IOException {
        byte[] request = FRAMES.encodeRequest(
                new RequestHeader(ApiKeys.METADATA, VERSION, 1, "load"),
                new MetadataRequestBuilder()
                        .topics(List.of(new MetadataRequest_MetadataRequestTopicBuilder()
                                .name("orders")
                                .build()))
                        .build());
        for (Socket client : clients) {
            client.getOutputStream().write(request);
        }
        for (Socket client : clients) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            int size = in.readInt();
            ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(0, size);
            in.readFully(frame.array(), Integer.BYTES, size);
            MetadataResponse response = (MetadataResponse)
                    FRAMES.decodeResponse(frame, ApiKeys.METADATA, VERSION).body();
            assertNotEquals(BROKER_PORT, response.brokers().get(0).port());
            assertEquals("orders", response.topics().get(0).name());
            assertEquals(PARTITIONS, response.topics().get(0).partitions().size());
        }
    }

    private int startBroker() {
        KafkaFrameEncoder encoder = new KafkaFrameEncoder(REGISTRY);
        Channel server = new ServerBootstrap()
                .group(brokerThread)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new KafkaFrameDecoder(), encoder, new StubBroker());
                    }
                })
                .bind("127.0.0.1", 0)
                .syncUninterruptibly()
                .channel();
        return ((InetSocketAddress) server.localAddress()).getPort();
    }

    private static final class StubBroker extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf frame) {
            RequestFrame<?> request = FRAMES.decodeRequest(frame.nioBuffer());
            ResponseHeader header = new ResponseHeader(request.header().correlationId());
            if (request.body() instanceof ApiVersionsRequest) {
                // An offer without SASL confirms the client's session.
                var metadata = new ApiVersionsResponse_ApiVersionBuilder()
                        .apiKey((short) ApiKeys.METADATA)
                        .maxVersion((short) VERSION)
                        .build();
                var offer = new ApiVersionsResponseBuilder()
                        .apiKeys(List.of(metadata))
                        .build();
                ctx.writeAndFlush(new ResponseFrame<>(header, request.header().requestApiVersion(), offer));
                return;
            }
            MetadataResponse response = new MetadataResponseBuilder()
                    .brokers(List.of(new MetadataResponse_MetadataResponseBrokerBuilder()
                            .nodeId(1)
                            .host("127.0.0.1")
                            .port(BROKER_PORT)
                            .build()))
                    .topics(List.of(new MetadataResponse_MetadataResponseTopicBuilder()
                            .name(((MetadataRequest) request.body())
                                    .topics()
                                    .get(0)
                                    .name())
                            .partitions(IntStream.range(0, PARTITIONS)
                                    .mapToObj(index -> new MetadataResponse_MetadataResponsePartitionBuilder()
                                            .partitionIndex(index)
                                            .leaderId(1)
                                            .build())
                                    .toList())
                            .build()))
                    .build();
            ctx.writeAndFlush(new ResponseFrame<>(header, VERSION, response));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }
}
