package org.example;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.MockBroker;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** The sample as users run it: its main class with its runtime dependencies, in 256 MB. The broker is a mock. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SmallHeapTest {

    private static final int MIB = 1 << 20;
    private static final int ROUNDS = 2;
    private static final int PIPELINED_FETCHES = 100;
    private static final short PRODUCE_VERSION = 12;

    /** Names topics by id, so that the filters send Metadata requests of their own. */
    private static final short FETCH_VERSION = 17;

    private final MockBroker broker = MockBroker.builder().history(false).start();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

    private MainProcess gateway;
    private Clients healthy;
    private SocketFactory tenantB;
    private Uuid bulkTopic;

    @BeforeAll
    void start() throws Exception {
        broker.topic("a.payments").create(2);
        broker.topic("b.payments").create(1);
        broker.topic("b.bulk").create(1);
        try (Admin admin = Clients.direct(broker.address()).admin()) {
            Node node = admin.describeCluster().nodes().get().iterator().next();
            bulkTopic = admin.describeTopics(List.of("b.bulk"))
                    .allTopicNames()
                    .get()
                    .get("b.bulk")
                    .topicId();
            gateway = MainProcess.start(
                    "small-heap",
                    List.of(new Gateway.Route(0, node.id(), new InetSocketAddress(node.host(), node.port()))));
        }
        healthy = Clients.tenant("a", KeyStores.SHARED, gateway.bootstrapServers());
        tenantB = KeyStores.SHARED.context("b").getSocketFactory();
    }

    @AfterAll
    void stop() throws IOException {
        if (gateway != null) {
            gateway.close();
        }
        for (Socket socket : sockets) {
            socket.close();
        }
        threads.shutdownNow();
        broker.close();
    }

    @Test
    void masksBatchesOfEveryCompressionType() throws Exception {
        for (String type : List.of("gzip", "snappy", "lz4", "zstd")) {
            try (KafkaProducer<String, String> producer =
                    healthy.with("compression.type", type).producer()) {
                producer.send(new ProducerRecord<>("payments", 1, null, "1234 " + type))
                        .get(60, SECONDS);
            }
        }
        try (KafkaConsumer<String, String> consumer = healthy.consumer("compressed")) {
            consumer.assign(List.of(new TopicPartition("payments", 1)));

            assertEquals(List.of("**** gzip", "**** lz*", "**** snappy", "**** zstd"), Clients.poll(consumer::poll, 4));
        }
    }

    @Test
    void servesOneTenantWhileAnotherSendsWhatTakesTheMostMemory() throws Exception {
        try (KafkaProducer<String, String> producer =
                Clients.direct(broker.address()).producer()) {
            for (int i = 0; i < 20; i++) {
                producer.send(new ProducerRecord<>("b.bulk", "x".repeat(1_000_000)));
            }
        }
        MemoryRecords aboveTheLimit = zeros(32 * MIB);
        MemoryRecords belowTheLimit = zeros(15 * MIB);
        try (KafkaProducer<String, String> producer = healthy.producer();
                KafkaConsumer<String, String> consumer = healthy.consumer("billing")) {
            consumer.assign(List.of(new TopicPartition("payments", 0)));
            List<Future<?>> load = List.of(
                    repeat(this::produceToTheDeniedTopic),
                    repeat(this::exceedTheFrameLimit),
                    repeat(() -> pipelineFetches(0)),
                    repeat(() -> pipelineFetches(2)),
                    repeat(() -> produceToTheMaskedTopic(aboveTheLimit, Set.of(Errors.MESSAGE_TOO_LARGE))),
                    repeat(() -> produceToTheMaskedTopic(
                            belowTheLimit,
                            Set.of(Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.MESSAGE_TOO_LARGE))));

            boolean isLast = false;
            for (int i = 0; !isLast; i++) {
                isLast = load.stream().allMatch(Future::isDone);
                String id = "x".repeat(i); // not in digits, which are masked
                producer.send(new ProducerRecord<>("payments", 0, null, id + " 1234"))
                        .get(60, SECONDS);
                assertEquals(List.of(id + " ****"), Clients.poll(consumer::poll, 1));
                Thread.sleep(100);
            }
            for (Future<?> each : load) {
                each.get();
            }
        } finally {
            String log = Files.readString(gateway.log());
            assertTrue(gateway.process().isAlive(), "the gateway has exited, as it does when its heap is full");
            assertFalse(log.contains("OutOfMemoryError") || log.contains("OutOfDirectMemoryError"), log);
        }
    }

    private Future<?> repeat(Callable<?> action) {
        return threads.submit(() -> {
            for (int round = 0; round < ROUNDS; round++) {
                action.call();
            }
            return null;
        });
    }

    private Void produceToTheDeniedTopic() throws IOException {
        try (Socket socket = connect()) {
            RequestHeader header = send(socket, PRODUCE_VERSION, produce("audit", 240_000, null));

            assertEquals(
                    Set.of(Errors.TOPIC_AUTHORIZATION_FAILED),
                    receive(socket, header).errorCounts().keySet());
        }
        return null;
    }

    private Void exceedTheFrameLimit() throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES).putInt(100 * MIB).array());

            assertEquals(-1, socket.getInputStream().read());
        }
        return null;
    }

    /** Reads some responses, and then leaves the connection open without reading. */
    private Void pipelineFetches(int responsesToRead) throws IOException {
        FetchRequestData fetch = new FetchRequestData()
                .setMaxBytes(50 * MIB)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopicId(bulkTopic)
                        .setPartitions(List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(50 * MIB)))));
        Socket socket = connect();
        RequestHeader header = null;
        for (int i = 0; i < PIPELINED_FETCHES; i++) {
            header = send(socket, FETCH_VERSION, fetch);
        }
        for (int i = 0; i < responsesToRead; i++) {
            assertEquals(
                    Set.of(Errors.NONE), receive(socket, header).errorCounts().keySet());
        }
        return null;
    }

    /** Sends a batch to each of 500 partitions. Only the first exists, and those after the limit for a request are too large. */
    private Void produceToTheMaskedTopic(MemoryRecords batch, Set<Errors> expected) throws IOException {
        try (Socket socket = connect()) {
            RequestHeader header = send(socket, PRODUCE_VERSION, produce("payments", 500, batch));

            assertEquals(expected, receive(socket, header).errorCounts().keySet());
        }
        return null;
    }

    private static MemoryRecords zeros(int bytes) {
        return MemoryRecords.withRecords(Compression.zstd().build(), new SimpleRecord(1, new byte[bytes]));
    }

    private static ProduceRequestData produce(String topic, int partitions, MemoryRecords batch) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(30_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(IntStream.range(0, partitions)
                                .mapToObj(index -> new ProduceRequestData.PartitionProduceData()
                                        .setIndex(index)
                                        .setRecords(batch))
                                .toList()));
        return request;
    }

    /** Connects as the tenant "b". The bootstrap port leads to the only broker. */
    private Socket connect() throws IOException {
        int port = Integer.parseInt(gateway.bootstrapServers().split(":")[1]);
        Socket socket = tenantB.createSocket("127.0.0.1", port);
        sockets.add(socket);
        socket.setSoTimeout(60_000);
        return socket;
    }

    private static RequestHeader send(Socket socket, short version, ApiMessage body) throws IOException {
        RequestHeader header = new RequestHeader(ApiKeys.forId(body.apiKey()), version, "load", 1);
        ByteBuffer payload = RequestUtils.serialize(header.data(), header.headerVersion(), body, version);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + payload.remaining())
                        .putInt(payload.remaining())
                        .put(payload)
                        .array());
        return header;
    }

    private static AbstractResponse receive(Socket socket, RequestHeader request) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] payload = new byte[in.readInt()];
        in.readFully(payload);
        return AbstractResponse.parseResponse(ByteBuffer.wrap(payload), request);
    }
}
