package dev.wirecord.kafka.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.FindCoordinatorRequestBuilder;
import dev.wirecord.kafka.FindCoordinatorResponseBuilder;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.oracle.KafkaErrorResponse;
import dev.wirecord.oracle.draw.TwoOfEach;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ErrorMessagesTest {

    private static final String MESSAGE = "quota exceeded for tenant \u00e9";
    private static final KafkaError ERROR = KafkaError.POLICY_VIOLATION;

    private final CodecRegistry registry = CodecRegistry.of(new KafkaCodecs());
    private final ErrorResponses errors = new ErrorResponses(registry);
    private final Frames frames = new Frames(registry);

    @Test
    void theMessageIsWhereverKafkaClientsPutsIt() {
        Set<String> missing = new TreeSet<>();
        Set<String> compared = new TreeSet<>();
        for (var api : org.apache.kafka.common.protocol.ApiKeys.values()) {
            for (int version : api.allVersions()) {
                MessageCodec<?> request = registry.request(api.id);
                MessageCodec<?> response = registry.response(api.id);
                byte[] bytes = TwoOfEach.request(request.schema(), version);
                ByteBuffer kafka =
                        KafkaErrorResponse.body(api.id, version, bytes, Errors.POLICY_VIOLATION.exception(MESSAGE));
                Set<String> expected = new TreeSet<>();
                if (kafka != null) {
                    collect(ValueReader.read(response.schema(), version, kafka), api.name, expected);
                }
                if (expected.isEmpty()) {
                    continue;
                }
                compared.add(api.name);
                Object created = errors.create(request.at(version).decode(bytes), version, ERROR, MESSAGE)
                        .orElseThrow();
                ByteBuffer frame = errors.createFrame(
                                ByteBuffer.wrap(FrameBytes.of(request.schema(), version, 1, "c", bytes)),
                                ERROR,
                                MESSAGE)
                        .orElseThrow();
                assertEquals(
                        created, frames.decodeResponse(frame, api.id, version).body());
                Set<String> actual = new TreeSet<>();
                collect(values(response, version, created), api.name, actual);
                expected.removeAll(actual);
                missing.addAll(expected);
            }
        }
        assertTrue(compared.containsAll(Set.of("Produce", "CreateTopics", "CreateAcls")), compared.toString());
        // Our response has no such elements. Clients read the code and the message at its top, and then ignore them.
        assertEquals(Set.of("DescribeUserScramCredentials.Results[].ErrorMessage"), missing);
    }

    private static <T> FieldValues values(MessageCodec<T> codec, int version, Object message) {
        byte[] bytes = codec.at(version).encode(codec.recordType().cast(message));
        return ValueReader.read(codec.schema(), version, ByteBuffer.wrap(bytes));
    }

    /** Adds the paths of the fields that have the message. */
    private static void collect(Object value, String path, Set<String> paths) {
        if (value instanceof FieldValues struct) {
            struct.fields().forEach((name, field) -> collect(field, path + "." + name, paths));
        } else if (value instanceof List<?> elements) {
            elements.forEach(element -> collect(element, path + "[]", paths));
        } else if (MESSAGE.equals(value)) {
            paths.add(path);
        }
    }

    @Test
    void markSetsTheMessage() {
        var response = new FindCoordinatorResponseBuilder().host("kept").build();

        assertEquals(
                FindCoordinatorResponseBuilder.from(response)
                        .errorCode(ERROR.code())
                        .errorMessage(MESSAGE)
                        .build(),
                errors.mark(response, 2, ERROR, MESSAGE).orElseThrow());
    }

    @Test
    void anyTextCanBeEncoded() {
        var request = new FindCoordinatorRequestBuilder().build();
        String start = "\u20ac".repeat(9_999);

        assertEquals(
                start + "?",
                errors.create(request, 2, ERROR, start + "\ud83d\ude00".repeat(10_000))
                        .orElseThrow()
                        .errorMessage());
    }

    @Test
    void aMessageThatExceedsTheSizeLimitIsOmitted() {
        var partition = new ProduceRequest_PartitionProduceDataBuilder().build();
        ProduceRequest produce = new ProduceRequestBuilder()
                .acks((short) 1)
                .topicData(List.of(new ProduceRequest_TopicProduceDataBuilder()
                        .partitionData(Collections.nCopies(1000, partition))
                        .build()))
                .build();
        byte[] request = frames.encodeRequest(new RequestHeader(ApiKeys.PRODUCE, 9, 1, "c"), produce);

        ByteBuffer frame = errors.createFrame(ByteBuffer.wrap(request), ERROR, "x".repeat(10_000))
                .orElseThrow();

        var response = (ProduceResponse)
                frames.decodeResponse(frame, ApiKeys.PRODUCE, 9).body();
        var first = response.responses().get(0).partitionResponses().get(0);
        assertEquals(ERROR.code(), first.errorCode());
        assertNull(first.errorMessage());
    }
}
