package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequest.FetchTopic;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.FetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.RecordFilter;
import dev.wirecord.net.filter.RecordMapper;
import dev.wirecord.oracle.broker.SharedBroker;
import dev.wirecord.record.Records;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Consumers that catch up with a real broker, through a record filter that selects the topics "backlog-*". */
@Tag("slow")
class RecordFilterBacklogTest {

    private static final RecordFilter FILTER = Filter.records(
            topic -> topic.startsWith("backlog-"), RecordMapper.unchanged(), (topic, record, context) -> record);

    /** Holds about four of ten partitions with {@link #FEW_RECORDS} each. */
    private static final int SMALL_LIMIT = 80_000;

    private static final int FEW_RECORDS = 5;

    /** A fetch as the broker saw it. A throttled response has a throttle time and no partitions. */
    private record Fetch(int maxBytes, boolean isThrottled) {}

    private final String broker = SharedBroker.get().bootstrapServers();
    private final Map<String, UUID> topicIds = new HashMap<>();
    private final Map<UUID, String> topicNames = new HashMap<>();

    @Test
    void theBrokerSendsLessThanTwiceWhatTheConsumerGets() throws Exception {
        // About 100 MB, so that the first fetch of 50 MiB, which cannot be lowered yet, is half of it.
        int records = 1200;
        List<TopicPartition> partitions = fill("backlog-large", 100, records);
        AtomicLong delivered = new AtomicLong();
        AtomicLong fetched = new AtomicLong();

        try (KafkaProxy gateway = gateway(counting(delivered), FILTER, counting(fetched));
                KafkaConsumer<byte[], byte[]> consumer = consumer(gateway, Map.of())) {
            consumer.assign(partitions);
            partitions.forEach(partition -> consumer.seek(partition, 0));
            long[] offsets = new long[partitions.size()];
            Await.until("the backlog", () -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> assertEquals(offsets[record.partition()]++, record.offset()));
                return Arrays.stream(offsets).allMatch(offset -> offset == records);
            });
        }

        assertTrue(fetched.get() < 2 * delivered.get(), fetched + " bytes were fetched to deliver " + delivered);
    }

    /** The bytes that the filter discards count towards the quota, so large fetches would slow the consumer down further. */
    @Test
    void fetchesStayLoweredWhileTheBrokerThrottlesTheConsumer() throws Exception {
        // The broker allows a burst of ten seconds' quota. That is two unlowered fetches, and a third of the backlog.
        int clientMaxBytes = 150_000;
        String clientId = "backlog-throttled";
        List<TopicPartition> partitions = fill("backlog-throttled", 10, 100);
        setFetchQuota(clientId, 30_000);
        Map<String, Object> configs = Map.of("client.id", clientId, "fetch.max.bytes", clientMaxBytes);
        List<Fetch> fetches = new CopyOnWriteArrayList<>();

        try (KafkaProxy gateway = gateway(FILTER.withMaxUncompressedBytes(2 * SMALL_LIMIT), recording(fetches));
                KafkaConsumer<byte[], byte[]> consumer = consumer(gateway, configs)) {
            consumer.assign(partitions);
            partitions.forEach(partition -> consumer.seek(partition, 0));
            Await.until("two throttled responses", () -> {
                consumer.poll(Duration.ofMillis(100));
                return fetches.stream().filter(Fetch::isThrottled).count() >= 2;
            });
        }

        assertEquals(new Fetch(clientMaxBytes, false), fetches.get(0));
        assertTrue(fetches.stream().skip(1).allMatch(fetch -> fetch.maxBytes() < clientMaxBytes), fetches::toString);
    }

    @Test
    void noPartitionStarvesWithoutAFetchSession() throws Exception {
        List<TopicPartition> partitions = fill("backlog-sessionless", 10, FEW_RECORDS);
        FetchRequest request = fullFetch(topic(partitions));

        try (KafkaProxy gateway = gateway(FILTER.withMaxUncompressedBytes(SMALL_LIMIT));
                KafkaConnection consumer = KafkaConnection.open(gateway.address())) {
            // The first fetch is not lowered. The offsets never advance, like a backlog that never ends.
            assertTrue(served(consumer, request).size() < partitions.size());
            Set<TopicPartition> served = new HashSet<>();
            for (int i = 0; i < 200; i++) {
                served.addAll(served(consumer, request));
            }

            assertEquals(Set.copyOf(partitions), served);
        }
    }

    @Test
    void anUnselectedTopicDoesNotWaitBehindTheBacklog() throws Exception {
        List<TopicPartition> backlog = fill("backlog-beside-live", 10, FEW_RECORDS);
        List<TopicPartition> live = fill("live-beside-backlog", 1, FEW_RECORDS);
        FetchRequest request = fullFetch(topic(backlog), topic(live));

        try (KafkaProxy gateway = gateway(FILTER.withMaxUncompressedBytes(SMALL_LIMIT));
                KafkaConnection consumer = KafkaConnection.open(gateway.address())) {
            for (int i = 0; i < 30; i++) {
                assertTrue(served(consumer, request).containsAll(live), "fetch " + i);
            }
        }
    }

    /** Creates a topic, and stores values of 4 KiB that compress to about a fifth. */
    private List<TopicPartition> fill(String topic, int partitions, int records) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker))) {
            Uuid created = admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)))
                    .topicId(topic)
                    .get();
            UUID id = new UUID(created.getMostSignificantBits(), created.getLeastSignificantBits());
            topicIds.put(topic, id);
            topicNames.put(id, topic);
            Await.changes(admin);
        }
        Map<String, Object> configs = Map.of("bootstrap.servers", broker, "compression.type", "lz4");
        Random random = new Random(1);
        List<Future<?>> results = new ArrayList<>();
        try (var producer = new KafkaProducer<>(configs, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < partitions * records; i++) {
                byte[] head = new byte[800];
                random.nextBytes(head);
                results.add(
                        producer.send(new ProducerRecord<>(topic, i % partitions, null, Arrays.copyOf(head, 4096))));
            }
        }
        for (Future<?> result : results) {
            result.get();
        }
        return IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
    }

    private void setFetchQuota(String clientId, double bytesPerSecond) throws Exception {
        ClientQuotaAlteration quota = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, clientId)),
                List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", bytesPerSecond)));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker))) {
            admin.alterClientQuotas(List.of(quota)).all().get();
            Await.changes(admin);
        }
    }

    private KafkaProxy gateway(Filter... filters) {
        var builder = KafkaProxy.builder(broker).history(false);
        for (Filter filter : filters) {
            builder.filter(filter);
        }
        return builder.start();
    }

    private static Filter counting(AtomicLong fetchBytes) {
        return (request, context, next) -> next.send(request).thenApply(response -> {
            if (request.apiKey() == ApiKeys.FETCH) {
                Arrays.stream(response.buffers()).forEach(part -> fetchBytes.addAndGet(part.remaining()));
            }
            return response;
        });
    }

    private static Filter recording(List<Fetch> fetches) {
        return (request, context, next) -> next.send(request).thenApply(response -> {
            if (request.body() instanceof FetchRequest fetch && response.body() instanceof FetchResponse body) {
                boolean isThrottled =
                        body.throttleTimeMs() > 0 && body.responses().isEmpty();
                fetches.add(new Fetch(fetch.maxBytes(), isThrottled));
            }
            return response;
        });
    }

    private static KafkaConsumer<byte[], byte[]> consumer(KafkaProxy gateway, Map<String, Object> otherConfigs) {
        Map<String, Object> configs = new HashMap<>(otherConfigs);
        configs.put("bootstrap.servers", gateway.address());
        return new KafkaConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private static FetchRequest fullFetch(FetchTopic... topics) {
        return new FetchRequestBuilder()
                .minBytes(1)
                .maxBytes(50 << 20)
                .topics(List.of(topics))
                .build();
    }

    private FetchTopic topic(List<TopicPartition> partitions) {
        return new FetchRequest_FetchTopicBuilder()
                .topicId(topicIds.get(partitions.get(0).topic()))
                .partitions(partitions.stream()
                        .map(partition -> new FetchRequest_FetchPartitionBuilder()
                                .partition(partition.partition())
                                .partitionMaxBytes(1 << 20)
                                .build())
                        .toList())
                .build();
    }

    /** Sends a fetch, and returns the partitions that got records. */
    private List<TopicPartition> served(KafkaConnection consumer, FetchRequest request) throws Exception {
        return consumer.send(request).get(60, TimeUnit.SECONDS).responses().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> !Records.EMPTY.equals(partition.records()))
                        .map(partition ->
                                new TopicPartition(topicNames.get(topic.topicId()), partition.partitionIndex())))
                .toList();
    }
}
