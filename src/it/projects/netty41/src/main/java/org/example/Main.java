package org.example;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.netty.KafkaFilterHandler;
import dev.wirecord.netty.KafkaFrameDecoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.Version;

public final class Main {

    public static void main(String[] arguments) {
        FilterChain chain = FilterChain.of((request, context, next) ->
                next.send(request.withBody(heartbeat("tenant." + ((HeartbeatRequest) request.body()).groupId()))));
        EmbeddedChannel channel = new EmbeddedChannel(
                new KafkaFrameDecoder(), KafkaFilterHandler.builder(chain).build());
        Frames frames = new Frames(CodecRegistry.load());

        channel.writeInbound(Unpooled.wrappedBuffer(
                frames.encodeRequest(new RequestHeader(ApiKeys.HEARTBEAT, 4, 1, "example"), heartbeat("orders"))));
        ByteBuf frame = channel.readInbound();
        HeartbeatRequest forwarded =
                (HeartbeatRequest) frames.decodeRequest(frame.nioBuffer()).body();
        frame.release();
        channel.finish();

        System.out.println("Netty "
                + Version.identify().values().stream()
                        .map(Version::artifactVersion)
                        .distinct()
                        .toList()
                + " forwarded group " + forwarded.groupId());
    }

    private static HeartbeatRequest heartbeat(String group) {
        return HeartbeatRequest.builder().groupId(group).build();
    }
}
