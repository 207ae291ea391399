package dev.wirecord.netty;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.delayedExecutor;
import static java.util.concurrent.CompletableFuture.supplyAsync;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.FetchResponseBuilder;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_PartitionProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_TopicProduceResponseBuilder;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.filter.Filter;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static java.nio.charset.StandardCharsets.UTF_8;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.FilterCall;
import dev.wirecord.net.filter.FilterContext;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.JoinGroupRequestBuilder;
import dev.wirecord.kafka.JoinGroupResponseBuilder;
import dev.wirecord.kafka.JoinGroupRequest_JoinGroupRequestProtocolBuilder;
import dev.wirecord.kafka.SyncGroupRequest;
import dev.wirecord.kafka.SyncGroupRequestBuilder;
import dev.wirecord.kafka.SyncGroupResponseBuilder;
import dev.wirecord.kafka.CreateTopicsRequest;
import dev.wirecord.kafka.CreateTopicsRequestBuilder;
import dev.wirecord.kafka.CreateTopicsResponseBuilder;
import dev.wirecord.kafka.FetchResponse_PartitionDataBuilder;
import dev.wirecord.kafka.FetchResponse_FetchableTopicResponseBuilder;

/** How long the buffers of a handler's requests and responses are in use. */
class HandlerBuffersTest extends KafkaApiFixture {

    @ParameterizedTest
    @EnumSource
    void aHandlerCanKeepTheBytesOfARequest(Host host) throws IOException {
        Queue<ByteBuffer> kept = new ConcurrentLinkedQueue<>();
        Filter join = Filter.serve(JoinGroupRequest.class, (request, context) -> {
            kept.add(request.protocols().get(0).metadata());
            return completedFuture(new JoinGroupResponseBuilder().build());
        });
        Filter produce = Filter.serve(ProduceRequest.class, (request, context) -> {
            request.topicData().get(0).partitionData().get(0).unknownTaggedFields().forEach(tag -> kept.add(tag.data()));
            return completedFuture(result(KafkaError.NONE));
        });
        List<ByteBuffer> sent = new ArrayList<>();
        try (Socket client = connect(start(host, List.of(join, produce)))) {
            for (int i = 0; i < 50; i++) {
                ByteBuffer subscription = UTF_8.encode("subscription " + i);
                var protocol = new JoinGroupRequest_JoinGroupRequestProtocolBuilder().metadata(subscription.duplicate());
                call(client, ApiKeys.JOIN_GROUP, 5, new JoinGroupRequestBuilder().protocols(List.of(protocol.build())).build());

                TaggedField tag = new TaggedField(99, UTF_8.encode("tag " + i));
                var partition = new ProduceRequest_PartitionProduceDataBuilder().unknownTaggedFields(TaggedFields.of(tag));
                var topic = new ProduceRequest_TopicProduceDataBuilder().partitionData(List.of(partition.build()));
                call(client, ApiKeys.PRODUCE, 9, request(1).topicData(List.of(topic.build())).build());
                sent.addAll(List.of(subscription, tag.data()));
            }
        }
        assertEquals(sent, List.copyOf(kept));
    }

    @Test
    void onNettyRecordsAreNotCopied() throws IOException {
        Records batch = batch(2000);
        Queue<String> direct = new ConcurrentLinkedQueue<>();
        Filter inspect = (request, context, next) -> next.send(request).thenApply(response -> {
            for (ByteBuffer part : response.buffers()) {
                if (part.isDirect()) {
                    direct.add("response " + part.remaining());
                }
            }
            return response;
        });
        Filter produce = Filter.serve(ProduceRequest.class, (request, context) -> {
            if (request.topicData().get(0).partitionData().get(0).records().buffer().isDirect()) {
                direct.add("request");
            }
            return completedFuture(result(KafkaError.NONE));
        });
        Filter fetch = Filter.serve(FetchRequest.class, (request, context) -> completedFuture(fetched(directCopy(batch))));
        try (Socket client = connect(start(Host.NETTY, List.of(inspect, produce, fetch)))) {
            var partition = new ProduceRequest_PartitionProduceDataBuilder().records(batch);
            var topic = new ProduceRequest_TopicProduceDataBuilder().partitionData(List.of(partition.build()));
            call(client, ApiKeys.PRODUCE, 9, request(1).topicData(List.of(topic.build())).build());
            call(client, ApiKeys.FETCH, 12, new FetchRequestBuilder().build());
        }
        assertEquals(List.of("request", "response " + batch.sizeInBytes()), List.copyOf(direct));
    }

    private static Records batch(int valueBytes) {
        return new RecordBatchBuilder().append(0, null, new byte[valueBytes]).build();
    }

    private static ByteBuffer directCopy(Records records) {
        return ByteBuffer.allocateDirect(records.sizeInBytes()).put(records.buffer()).flip();
    }

    private static FetchResponse fetched(ByteBuffer records) {
        var partition = new FetchResponse_PartitionDataBuilder().records(Records.viewOf(records));
        var topic = new FetchResponse_FetchableTopicResponseBuilder().topic("orders").partitions(List.of(partition.build()));
        return new FetchResponseBuilder().responses(List.of(topic.build())).build();
    }
}
