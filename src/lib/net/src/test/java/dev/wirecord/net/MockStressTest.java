package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.kafka.DeleteTopicsRequestBuilder;
import dev.wirecord.kafka.EndTxnRequestBuilder;
import dev.wirecord.kafka.EndTxnResponse;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.InitProducerIdRequestBuilder;
import dev.wirecord.kafka.InitProducerIdResponse;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.ListGroupsRequestBuilder;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.record.RecordBatchBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Mixes requests and test-side methods on several threads. The seed fixes each thread's operations, but not their interleaving.
 * {@code -Dstress.seed} selects another seed.
 */
@Tag("slow")
class MockStressTest {

    private static final long SEED = Long.getLong("stress.seed", 1);
    private static final int WORKERS = 6;
    private static final int STEPS = 500;
    private static final String ORDERS = "orders";

    private final MockBroker kafka = MockBroker.builder().brokers(2).start();
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();

    @AfterEach
    void close() {
        kafka.close();
    }

    @Test
    void everyAcknowledgedRecordIsStoredExactlyOnce() {
        stress(Worker::operations);

        assertFalse(acknowledged.isEmpty());
        assertEquals(
                acknowledged.stream().sorted().toList(),
                kafka.topic(ORDERS).records().stream()
                        .map(MockRecord::value)
                        .sorted()
                        .toList(),
                "seed " + SEED);
    }

    @Test
    void theClusterWorksAfterConcurrentResets() {
        stress(worker -> Stream.concat(worker.operations().stream(), Stream.<Runnable>of(kafka::reset))
                .toList());

        kafka.reset();
        kafka.topic(ORDERS).create(1).moveLeader(0, 2);
        try (KafkaConnection connection = MockRequests.connect(kafka, 2, "last")) {
            connection
                    .send(MockRequests.produce(ORDERS, new RecordBatchBuilder(), "last")
                            .build())
                    .join();
        }
        assertEquals("[0@0 null=last]", kafka.topic(ORDERS).records().toString());
    }

    private void stress(Function<Worker, List<Runnable>> operations) {
        kafka.topic(ORDERS).create(1);
        // These rules call back into the mock when a delayed response completes.
        kafka.on(FetchRequest.class).change((request, response) -> {
            kafka.group("classic").members();
            return response;
        });
        kafka.on(JoinGroupRequest.class).change((request, response) -> {
            kafka.topic("joins").add(response.memberId());
            return response;
        });
        SplittableRandom seeds = new SplittableRandom(SEED);
        List<Runnable> workers = IntStream.range(0, WORKERS)
                .mapToObj(index -> new Worker("worker-" + index, seeds.split()))
                .<Runnable>map(worker -> () -> worker.run(operations.apply(worker)))
                .toList();
        assertDoesNotThrow(() -> Concurrently.run(workers), "seed " + SEED);
    }

    /** A client of broker 1. Only broker 2 is ever stopped, so every request must get a response. */
    private final class Worker {

        private final String name;
        private final SplittableRandom random;
        private final KafkaConnection connection;
        private int sequence;

        Worker(String name, SplittableRandom random) {
            this.name = name;
            this.random = random;
            connection = MockRequests.connect(kafka, 1, name);
        }

        void run(List<Runnable> operations) {
            try (connection) {
                for (int step = 0; step < STEPS; step++) {
                    operations.get(random.nextInt(operations.size())).run();
                }
            }
        }

        List<Runnable> operations() {
            return List.of(
                    this::produce,
                    this::transact,
                    this::shareFetch,
                    this::add,
                    this::inspect,
                    this::joinAndExpel,
                    this::moveLeader,
                    () -> send(MockRequests.autoCreate(anyTopic())),
                    () -> send(new DeleteTopicsRequestBuilder()
                            .topicNames(List.of(anyTopic()))
                            .build()),
                    () -> send(MockRequests.fetch(ORDERS, random.nextInt(50_000), 2)),
                    () -> send(MockRequests.commit("offsets", anyTopic(), sequence)),
                    () -> send(MockRequests.joinClassicGroup("classic", 2)),
                    () -> send(new ListGroupsRequestBuilder().build()),
                    () -> kafka.topic(anyTopic()).add("value"),
                    () -> kafka.topic(unique()).create(2),
                    () -> kafka.group("share").configure(Map.of("share.auto.offset.reset", "earliest")),
                    () -> kafka.moveGroup("classic", anyBroker()),
                    () -> kafka.moveTransactions(name, anyBroker()),
                    () -> kafka.advance(Duration.ofSeconds(1)),
                    () -> kafka.stopBroker(2),
                    () -> kafka.startBroker(2));
        }

        private String unique() {
            return name + "-" + sequence++;
        }

        private String anyTopic() {
            return "topic-" + random.nextInt(8);
        }

        private int anyBroker() {
            return 1 + random.nextInt(2);
        }

        private <R> R send(KafkaRequest<R> request) {
            R response = connection.send(request).join();
            // An exception in a handler or rule reaches the client as UNKNOWN_SERVER_ERROR.
            assertFalse(response.toString().contains("errorCode=-1"), response::toString);
            return response;
        }

        private boolean isAppended(ProduceRequestBuilder request) {
            return send(request.build())
                            .responses()
                            .get(0)
                            .partitionResponses()
                            .get(0)
                            .errorCode()
                    == 0;
        }

        private void produce() {
            String value = unique();
            if (isAppended(MockRequests.produce(ORDERS, new RecordBatchBuilder(), value))) {
                acknowledged.add(value);
            }
        }

        private void add() {
            String value = unique();
            kafka.topic(ORDERS).add(value);
            acknowledged.add(value);
        }

        /** Runs a transaction, which times out if other workers advance the clock meanwhile. */
        private void transact() {
            String value = unique();
            boolean commits = random.nextBoolean();
            kafka.moveTransactions(name, 1);
            InitProducerIdResponse producer = send(new InitProducerIdRequestBuilder()
                    .transactionalId(name)
                    .transactionTimeoutMs(1500)
                    .build());
            if (producer.errorCode() != 0) {
                return;
            }
            RecordBatchBuilder batch = new RecordBatchBuilder()
                    .producer(producer.producerId(), producer.producerEpoch(), 0)
                    .transactional(true);
            boolean isAppended =
                    isAppended(MockRequests.produce(ORDERS, batch, value).transactionalId(name));
            send(MockRequests.commitInTransaction(name, producer, "offsets", ORDERS));
            EndTxnResponse end = send(new EndTxnRequestBuilder()
                    .transactionalId(name)
                    .producerId(producer.producerId())
                    .producerEpoch(producer.producerEpoch())
                    .committed(commits)
                    .build());
            if (isAppended && commits && end.errorCode() == 0) {
                acknowledged.add(value);
            }
        }

        private void shareFetch() {
            UUID topicId = send(MockRequests.autoCreate(ORDERS)).topics().get(0).topicId();
            send(MockRequests.joinShareGroup("share", name, ORDERS));
            send(MockRequests.shareFetch("share", name, topicId));
        }

        private void joinAndExpel() {
            send(MockRequests.joinConsumerGroup(name, name, anyTopic()));
            tolerate(
                    "member must be one of the members", () -> kafka.group(name).expel(name));
            assertEquals(List.of(), kafka.group(name).members());
        }

        private void moveLeader() {
            tolerate("does not exist", () -> kafka.topic(ORDERS).moveLeader(0, anyBroker()));
        }

        /** Allows the one failure that another worker can cause by resetting the cluster. */
        private void tolerate(String message, Runnable operation) {
            try {
                operation.run();
            } catch (IllegalArgumentException e) {
                if (!String.valueOf(e.getMessage()).contains(message)) {
                    throw e;
                }
            }
        }

        private void inspect() {
            List<Long> offsets = kafka.topic(ORDERS).records().stream()
                    .map(MockRecord::offset)
                    .toList();
            assertEquals(offsets.stream().distinct().sorted().toList(), offsets);
            kafka.group("share").deliveries(ORDERS);
            kafka.group("offsets").committed(anyTopic(), 0);
        }
    }
}
