package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.FetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.example.frontend.Broker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs kafka-clients against the sample front end. */
class FrontEndSampleTest extends ServiceFixture {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final List<String> COMPRESSIONS = List.of("gzip", "lz4", "none", "snappy", "zstd");
    private static final long START_TIME = 1_700_000_000_000L;

    private String startSample(Host host, Filter... before) {
        CompletableFuture<InetSocketAddress> address = new CompletableFuture<>();
        List<Filter> filters = new ArrayList<>(List.of(before));
        filters.addAll(new Broker(List.of(ORDERS.topic()), address::join).handlers());
        address.complete(start(host, filters));
        return address.join().getHostString() + ":" + address.join().getPort();
    }

    @ParameterizedTest
    @EnumSource
    void kafkaClientsProduceAndConsumeCompressedBatches(Host host) throws Exception {
        String address = startSample(host);
        List<String> expected = new ArrayList<>();
        for (String compression : COMPRESSIONS) {
            Map<String, Object> config =
                    Map.of("bootstrap.servers", address, "compression.type", compression, "batch.size", 1000);
            try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                List<Future<RecordMetadata>> results = new ArrayList<>();
                for (int i = 0; i < 100; i++) {
                    String value = compression.repeat(20) + i;
                    long offset = expected.size();
                    results.add(
                            producer.send(new ProducerRecord<>(ORDERS.topic(), 0, START_TIME + offset, "k", value)));
                    expected.add(offset + " " + value);
                }
                assertEquals(
                        expected.size() - 1,
                        results.get(99).get(TIMEOUT_SECONDS, SECONDS).offset());
            }
        }

        // The small limit makes the log return truncated batches.
        Map<String, Object> config =
                Map.of("bootstrap.servers", address, "max.partition.fetch.bytes", 1500, "fetch.max.wait.ms", 10);
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            List<String> consumed = new ArrayList<>();
            await("all records", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> consumed.add(each.offset() + " " + each.value()));
                return consumed.size() >= expected.size();
            });
            assertEquals(expected, consumed);
            assertEquals(Map.of(ORDERS, 500L), consumer.endOffsets(List.of(ORDERS)));
            var found = consumer.offsetsForTimes(Map.of(ORDERS, START_TIME + 123));
            assertEquals(123, Objects.requireNonNull(found.get(ORDERS)).offset());
        }

        try (KafkaConnection client = KafkaConnection.open(address)) {
            Set<String> stored = new TreeSet<>();
            fetch(client, 0)
                    .get(TIMEOUT_SECONDS, SECONDS)
                    .records()
                    .forEach(batch -> stored.add(batch.compression().name().toLowerCase(Locale.ROOT)));
            assertEquals(COMPRESSIONS, List.copyOf(stored));
        }
    }

    @ParameterizedTest
    @EnumSource
    void anAppendEndsALongPoll(Host host) throws Exception {
        CompletableFuture<Boolean> isPolling = new CompletableFuture<>();
        String address = startSample(host, Filter.of(FetchRequest.class, (request, context, next) -> {
            var response = next.apply(request);
            isPolling.complete(true);
            return response;
        }));
        try (KafkaConnection consumer = KafkaConnection.open(address);
                KafkaConnection producer = KafkaConnection.open(address)) {
            var fetched = fetch(consumer, 0);
            assertTrue(isPolling.get(TIMEOUT_SECONDS, SECONDS));

            assertEquals(KafkaError.NONE, produce(producer, 0, batch(1, 0)));
            assertEquals(1, fetched.get(TIMEOUT_SECONDS, SECONDS).highWatermark());
        }
    }

    @Test
    void invalidBatchesAreNotStored() throws Exception {
        try (KafkaConnection client = KafkaConnection.open(startSample(Host.NETTY))) {
            byte[] corrupt = new byte[batch(1, 0).sizeInBytes()];
            batch(1, 0).buffer().get(corrupt);
            corrupt[corrupt.length - 2] ^= 1;

            assertEquals(KafkaError.UNKNOWN_TOPIC_OR_PARTITION, produce(client, 1, batch(1, 0)));
            assertEquals(KafkaError.INVALID_RECORD, produce(client, 0, Records.EMPTY));
            assertEquals(KafkaError.INVALID_RECORD, produce(client, 0, Records.of(corrupt)));
            assertEquals(KafkaError.NONE, produce(client, 0, batch(1, 0)));
            assertEquals(KafkaError.DUPLICATE_SEQUENCE_NUMBER, produce(client, 0, batch(1, 0)));
            assertEquals(KafkaError.OUT_OF_ORDER_SEQUENCE_NUMBER, produce(client, 0, batch(2, 5)));

            var beyond = fetch(client, 2).get(TIMEOUT_SECONDS, SECONDS);
            assertEquals(KafkaError.OFFSET_OUT_OF_RANGE.code(), beyond.errorCode());
            assertEquals(1, beyond.highWatermark());
        }
    }

    @Test
    void onNettyRecordsStayInDirectMemory() throws Exception {
        Queue<String> direct = new ConcurrentLinkedQueue<>();
        Records batch = batch(1, 0);
        String address = startSample(Host.NETTY, (request, context, next) -> {
            if (request.body() instanceof ProduceRequest produce
                    && produce.topicData()
                            .get(0)
                            .partitionData()
                            .get(0)
                            .records()
                            .buffer()
                            .isDirect()) {
                direct.add("request");
            }
            return next.send(request).thenApply(response -> {
                Stream.of(response.buffers())
                        .filter(ByteBuffer::isDirect)
                        .forEach(part -> direct.add("response " + part.remaining()));
                return response;
            });
        });
        try (KafkaConnection client = KafkaConnection.open(address)) {
            assertEquals(KafkaError.NONE, produce(client, 0, batch));
            fetch(client, 0).get(TIMEOUT_SECONDS, SECONDS);
        }
        assertEquals(List.of("request", "response " + batch.sizeInBytes()), List.copyOf(direct));
    }

    @Test
    void aTransactionalProducerGetsTheMessageOfTheRejection() {
        Map<String, Object> config = Map.of("bootstrap.servers", startSample(Host.NETTY), "transactional.id", "t");
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            String message = String.valueOf(assertThrows(KafkaException.class, producer::initTransactions));

            assertTrue(message.contains("groups and transactions are not supported"), message);
        }
    }

    @Test
    void theSampleHasAtMost300Lines() throws IOException {
        int lines = 0;
        try (var files =
                Files.newDirectoryStream(Repository.path("src/lib/netty/src/test/java/org/example/frontend"))) {
            for (Path file : files) {
                lines += Files.readAllLines(file).size();
            }
        }
        assertTrue(lines <= 300, lines + " lines");
    }

    private static Records batch(long producerId, int sequence) {
        return new RecordBatchBuilder()
                .producer(producerId, (short) 0, sequence)
                .append(START_TIME, null, new byte[2000])
                .build();
    }

    private static KafkaError produce(KafkaConnection client, int partition, Records records) throws Exception {
        var data = new ProduceRequest_PartitionProduceDataBuilder()
                .index(partition)
                .records(records);
        var topic = new ProduceRequest_TopicProduceDataBuilder()
                .name(ORDERS.topic())
                .partitionData(List.of(data.build()));
        var request = new ProduceRequestBuilder().acks((short) -1).topicData(List.of(topic.build()));
        var response = client.send(request.build()).get(TIMEOUT_SECONDS, SECONDS);
        return KafkaError.of(
                        response.responses().get(0).partitionResponses().get(0).errorCode())
                .orElseThrow();
    }

    private static CompletableFuture<FetchResponse.PartitionData> fetch(KafkaConnection client, long offset) {
        var partition =
                new FetchRequest_FetchPartitionBuilder().fetchOffset(offset).partitionMaxBytes(1 << 20);
        var topic = new FetchRequest_FetchTopicBuilder().topic(ORDERS.topic()).partitions(List.of(partition.build()));
        var request = new FetchRequestBuilder()
                .minBytes(1)
                .maxWaitMs(2000 * TIMEOUT_SECONDS)
                .topics(List.of(topic.build()));
        return client.send(request.build())
                .thenApply(response -> response.responses().get(0).partitions().get(0));
    }
}
