package dev.wirecord.netty;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_PartitionProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_TopicProduceResponseBuilder;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;

/** Sends requests of Kafka's APIs over a plain socket. */
abstract class KafkaApiFixture extends ServiceFixture {

    private static final Frames FRAMES = new Frames(CodecRegistry.of(new KafkaCodecs()));

    static ProduceRequestBuilder request(int acks) {
        var partition = new ProduceRequest_PartitionProduceDataBuilder().build();
        var topic = new ProduceRequest_TopicProduceDataBuilder().name("orders").partitionData(List.of(partition));
        return new ProduceRequestBuilder().acks((short) acks).topicData(List.of(topic.build()));
    }

    static ProduceResponse result(KafkaError error) {
        var partition = new ProduceResponse_PartitionProduceResponseBuilder()
                .errorCode(error.code())
                .build();
        var topic =
                new ProduceResponse_TopicProduceResponseBuilder().name("orders").partitionResponses(List.of(partition));
        return new ProduceResponseBuilder().responses(List.of(topic.build())).build();
    }

    static Object call(Socket client, int apiKey, int version, Object request) throws IOException {
        send(client, apiKey, version, 1, request);
        return receive(client, apiKey, version).body();
    }

    static void send(Socket client, int apiKey, int version, int id, Object request) throws IOException {
        client.getOutputStream().write(FRAMES.encodeRequest(new RequestHeader(apiKey, version, id, "test"), request));
    }

    static ResponseFrame<?> receive(Socket client, int apiKey, int version) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        return FRAMES.withUnprefixedInput()
                .decodeResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), apiKey, version);
    }
}
