package dev.wirecord.kafka.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseBrokerBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseTopicBuilder;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.oracle.KafkaErrorResponse;
import dev.wirecord.samples.inventory.ReserveStockRequest;
import dev.wirecord.samples.inventory.ReserveStockRequestCodec;
import dev.wirecord.samples.inventory.ReserveStockResponse;
import dev.wirecord.samples.inventory.ReserveStockResponseCodec;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.TaggedFields;
import dev.wirecord.type.Uuids;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ErrorResponsesTest {

    private final CodecRegistry registry = CodecRegistry.of(new KafkaCodecs());
    private final ErrorResponses errors = new ErrorResponses(registry);

    @Test
    void aRequestNamesTheTypeOfItsResponse() {
        Optional<HeartbeatResponse> answer =
                errors.create(new HeartbeatRequestBuilder().build(), 4, KafkaError.REBALANCE_IN_PROGRESS);

        assertEquals(27, answer.orElseThrow().errorCode());
    }

    @Test
    void apisOfOnesOwnAreAnswered() {
        ErrorResponses inventory = new ErrorResponses(
                CodecRegistry.of(ReserveStockRequestCodec.INSTANCE, ReserveStockResponseCodec.INSTANCE));
        ReserveStockRequest request = new ReserveStockRequest(
                Uuids.ZERO, "Ada", Uuids.ZERO, List.of(), "north", 1, (byte) 0, TaggedFields.EMPTY);

        assertEquals(
                Optional.of(new ReserveStockResponse((short) 42, List.of(), null)),
                inventory.create(request, 1, KafkaError.INVALID_REQUEST));
    }

    @Test
    void aProducerThatWantsNoAnswerGetsNone() {
        MessageCodec<?> produce = registry.request(ApiKeys.PRODUCE);
        byte[] bytes = registry.codec(dev.wirecord.kafka.ProduceRequest.class)
                .at(9)
                .encode(new ProduceRequestBuilder().acks((short) 0).build());

        assertNull(KafkaErrorResponse.body(ApiKeys.PRODUCE, 9, bytes, Errors.KAFKA_STORAGE_ERROR));
        assertEquals(Optional.empty(), errors.create(produce.at(9).decode(bytes), 9, KafkaError.KAFKA_STORAGE_ERROR));
    }

    @Test
    void createFrameReturnsNoResponseForAcksZero() {
        var partition = new ProduceRequest_PartitionProduceDataBuilder().build();
        ProduceRequestBuilder produce = new ProduceRequestBuilder()
                .topicData(List.of(new ProduceRequest_TopicProduceDataBuilder()
                        .partitionData(List.of(partition))
                        .build()));
        Versions versions = registry.request(ApiKeys.PRODUCE).versions();

        for (int version = versions.lowest(); version <= versions.highest(); version++) {
            for (short acks = -1; acks <= 1; acks++) {
                byte[] frame = new Frames(registry)
                        .encodeRequest(
                                new RequestHeader(ApiKeys.PRODUCE, version, 1, "c"),
                                produce.acks(acks).build());

                assertEquals(
                        acks != 0,
                        errors.createFrame(ByteBuffer.wrap(frame), KafkaError.KAFKA_STORAGE_ERROR)
                                .isPresent(),
                        "v" + version + " with acks=" + acks);
            }
        }
    }

    @Test
    void aFetchThatNamesNothingCanOnlyLoseItsSession() {
        FetchRequest next =
                new FetchRequestBuilder().sessionId(7).sessionEpoch(1).build();

        assertEquals(Optional.empty(), errors.create(next, 17, KafkaError.NOT_LEADER_OR_FOLLOWER));
        FetchResponse lost =
                errors.create(next, 17, KafkaError.FETCH_SESSION_ID_NOT_FOUND).orElseThrow();
        assertEquals(70, lost.errorCode());
    }

    @Test
    void aMarkedAnswerKeepsEverythingElse() {
        MetadataResponse sound = new MetadataResponseBuilder()
                .brokers(List.of(new MetadataResponse_MetadataResponseBrokerBuilder()
                        .nodeId(3)
                        .host("localhost")
                        .build()))
                .topics(List.of(new MetadataResponse_MetadataResponseTopicBuilder()
                        .name("orders")
                        .build()))
                .build();

        MetadataResponse marked =
                errors.mark(sound, 12, KafkaError.TOPIC_AUTHORIZATION_FAILED).orElseThrow();

        assertEquals(sound.brokers(), marked.brokers());
        assertEquals("orders", marked.topics().get(0).name());
        assertEquals(29, marked.topics().get(0).errorCode());
        assertEquals(Optional.of(sound), errors.mark(marked, 12, KafkaError.NONE));
    }

    @Test
    void anAnswerWithoutAPlaceForTheErrorIsNone() {
        assertEquals(
                Optional.empty(),
                errors.create(new MetadataRequestBuilder().topics(null).build(), 12, KafkaError.INVALID_REQUEST));
        assertEquals(
                Optional.empty(), errors.mark(new MetadataResponseBuilder().build(), 12, KafkaError.INVALID_REQUEST));
    }

    @Test
    void requestsAndResponsesAreNotMixedUp() {
        Object response = new MetadataResponseBuilder().build();

        assertEquals(
                "MetadataResponse is not a request",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> errors.create(response, 12, KafkaError.INVALID_REQUEST))
                        .getMessage());
    }
}
