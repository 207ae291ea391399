package dev.wirecord.kafka;

import static dev.wirecord.support.Page.withoutWhitespace;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.NegotiatedVersions;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.Entities;
import dev.wirecord.entity.Entity;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Page;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs typical uses of the catalog, including the examples of the manual. */
class ManualTest {

    private final CodecRegistry registry = CodecRegistry.of(new KafkaCodecs());
    private final Frames frames = new Frames(registry);

    /** Version 13 has topic ids in place of the names. */
    @Test
    void aVersionThatCarriesTheRequest() {
        int apiKey = ApiKeys.PRODUCE.id;
        int correlationId = 7;
        String clientId = "me";
        List<ApiVersionRange> served = List.of(new ApiVersionRange(apiKey, 3, 13));
        ProduceRequest request = new ProduceRequestBuilder()
                .topicData(List.of(new ProduceRequest_TopicProduceDataBuilder()
                        .name("orders")
                        .build()))
                .build();
        NegotiatedVersions versions = registry.negotiate(served);

        int version = versions.bestFor(request);
        byte[] bytes = frames.encodeRequest(new RequestHeader(apiKey, version, correlationId, clientId), request);
        ByteBuffer afterSize = ByteBuffer.wrap(bytes).position(Integer.BYTES);
        assertEquals(
                12,
                org.apache.kafka.common.requests.RequestHeader.parse(afterSize).apiVersion());
    }

    @Test
    void anErrorForAHeartbeat() {
        HeartbeatRequest heartbeat =
                new HeartbeatRequestBuilder().groupId("orders").build();
        ErrorResponses errors = new ErrorResponses(registry);
        Optional<HeartbeatResponse> response = errors.create(heartbeat, 4, KafkaError.REBALANCE_IN_PROGRESS);
        assertEquals(Errors.REBALANCE_IN_PROGRESS.code(), response.orElseThrow().errorCode());
    }

    @Test
    void aBatchThatKafkaReads() {
        byte[] key = "17".getBytes(StandardCharsets.UTF_8);
        byte[] value = "two apples".getBytes(StandardCharsets.UTF_8);
        Records records = new RecordBatchBuilder()
                .compression(Compression.GZIP)
                .append(System.currentTimeMillis(), key, value)
                .build();

        for (RecordBatch batch : records) {
            for (var record : batch) {
                System.out.println(record.offset() + ": " + record.valueLength() + " bytes");
            }
        }
        var read = MemoryRecords.readableRecords(records.buffer()).records().iterator();
        assertEquals(ByteBuffer.wrap(value), read.next().value());
        assertFalse(read.hasNext());
    }

    @Test
    void aBatchWithoutSomeOfItsRecords() {
        Records records = new RecordBatchBuilder()
                .append(1, null, new byte[] {1})
                .append(2, (byte[]) null, null)
                .append(3, null, new byte[] {3})
                .build();
        Records wanted = records.filter(record -> record.value() != null);
        List<Long> offsets = new ArrayList<>();
        MemoryRecords.readableRecords(wanted.buffer()).records().forEach(record -> offsets.add(record.offset()));
        assertEquals(List.of(0L, 2L), offsets);
    }

    @Test
    void maskedValuesAndAnUnchangedTombstone() {
        Records records = new RecordBatchBuilder()
                .append(1, null, new byte[] {1})
                .append(2, (byte[]) null, null)
                .append(3, null, new byte[] {3})
                .build();
        ByteBuffer mask = StandardCharsets.UTF_8.encode("***");
        Records masked = records.map(record -> record.value() == null ? record : record.withValue(mask));
        List<ByteBuffer> values = new ArrayList<>();
        MemoryRecords.readableRecords(masked.buffer()).records().forEach(record -> values.add(record.value()));
        ByteBuffer asterisks = ByteBuffer.wrap(new byte[] {'*', '*', '*'});
        assertEquals(Arrays.asList(asterisks, null, asterisks), values);
    }

    @Test
    void aTenantPrefix() {
        var topic =
                new MetadataRequest_MetadataRequestTopicBuilder().name("orders").build();
        ByteBuffer request = ByteBuffer.wrap(frames.encodeRequest(
                new RequestHeader(3, 12, 7, "me"),
                new MetadataRequestBuilder().topics(List.of(topic)).build()));
        var topics = List.of(
                new MetadataResponse_MetadataResponseTopicBuilder()
                        .name("red.orders")
                        .build(),
                new MetadataResponse_MetadataResponseTopicBuilder()
                        .name("blue.orders")
                        .build());
        ByteBuffer response = ByteBuffer.wrap(frames.encodeResponse(
                3,
                12,
                new ResponseHeader(7),
                new MetadataResponseBuilder().topics(topics).build()));
        // tag::manual[]
        Entities entities = new Entities(registry);
        List<Entity> named = entities.list(request);

        ByteBuffer[] toBroker = entities.rename(request, (type, name) -> "blue." + name);
        ByteBuffer[] toClient =
                entities.rename(request, response, (type, name) -> name.startsWith("blue.") ? name.substring(5) : null);
        // end::manual[]
        assertEquals(Optional.of("orders"), named.get(0).name());
        MetadataRequest forwarded =
                (MetadataRequest) frames.decodeRequest(toBroker[0]).body();
        assertEquals("blue.orders", forwarded.topics().get(0).name());
        MetadataResponse shown =
                (MetadataResponse) frames.decodeResponse(toClient[0], 3, 12).body();
        assertEquals(
                List.of("orders"),
                shown.topics().stream().map(each -> each.name()).toList());
    }

    /** The manual may break lines elsewhere. */
    @ParameterizedTest
    @CsvSource({"kafka.md, 0", "entities.md, 1"})
    void everyProgramOfAPageIsInATest(String page, int count) {
        List<String> tested = JavaSource.ofTest(ManualTest.class).examples().stream()
                .map(Page::withoutWhitespace)
                .toList();
        List<String> programs = Page.read("reference/" + page).blocks("java");

        assertEquals(count, programs.size());
        programs.forEach(program -> assertTrue(tested.contains(withoutWhitespace(program)), program));
    }
}
