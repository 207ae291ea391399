package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.MetadataResponse.MetadataResponsePartition;
import dev.wirecord.kafka.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
class MockStrictTest {

    private static MockBrokerBuilder strict() {
        return MockBroker.builder().brokers(3).strict(true);
    }

    private static Admin admin(MockBroker kafka) {
        return Admin.create(Map.of("bootstrap.servers", kafka.address()));
    }

    private static MetadataResponseTopic metadata(KafkaConnection client, String topic) throws Exception {
        return client.send(MockRequests.autoCreate(topic)).get().topics().get(0);
    }

    private static List<Integer> leaders(KafkaConnection client, String... topics) throws Exception {
        List<Integer> leaders = new ArrayList<>();
        for (String topic : topics) {
            metadata(client, topic).partitions().forEach(partition -> leaders.add(partition.leaderId()));
        }
        return leaders;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void topicsStartOnDifferentBrokersOnlyIfStrict(boolean isStrict) throws Exception {
        try (MockBroker kafka = strict().strict(isStrict).start();
                Admin admin = admin(kafka);
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            for (int round = 0; round < 2; round++) {
                List<NewTopic> created = List.of(new NewTopic("admin", 1, (short) 1));
                admin.createTopics(created, new CreateTopicsOptions().validateOnly(true))
                        .all()
                        .get();
                admin.createTopics(created).all().get();
                metadata(client, "automatic");
                kafka.topic("created").create(1);
                kafka.topic("produced").produce("key", "value");

                assertEquals(
                        isStrict ? List.of(2, 3, 1, 2) : List.of(1, 1, 1, 1),
                        leaders(client, "admin", "automatic", "created", "produced"));

                admin.createPartitions(Map.of("automatic", NewPartitions.increaseTo(3)))
                        .all()
                        .get();

                assertEquals(isStrict ? List.of(3, 1, 2) : List.of(1, 2, 3), leaders(client, "automatic"));
                kafka.reset();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stoppedBrokersGetReplicasOnlyIfTooFewAreRunning(boolean isStrict) throws Exception {
        try (MockBroker kafka = strict().strict(isStrict).start();
                KafkaConnection client = MockRequests.connect(kafka, 2, "client")) {
            kafka.stopBroker(1);
            kafka.topic("orders").create(4);

            List<MetadataResponsePartition> partitions =
                    metadata(client, "orders").partitions();
            assertEquals(
                    List.of(1, 1, 1, 1),
                    partitions.stream().map(each -> each.replicaNodes().get(2)).toList());
            assertEquals(
                    List.of(2, 2, 3, 3),
                    leaders(client, "orders").stream().sorted().toList());
        }
    }

    @ParameterizedTest
    @CsvSource({"true, , UNKNOWN_TOPIC_OR_PARTITION", "true, false, NONE", "false, , NONE"})
    void autoCreationIsDelayedUnlessThatIsTurnedOff(boolean isStrict, Boolean delays, KafkaError first)
            throws Exception {
        MockBrokerBuilder builder = MockBroker.builder();
        if (delays != null) {
            builder.delayAutoCreation(delays);
        }
        try (MockBroker kafka = builder.strict(isStrict).start();
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            assertEquals(first.code(), metadata(client, "orders").errorCode());
            assertEquals(List.of(1), leaders(client, "orders"));
        }
    }
}
