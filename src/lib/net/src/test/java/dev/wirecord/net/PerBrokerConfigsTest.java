package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.AlterConfigsRequestBuilder;
import dev.wirecord.kafka.AlterConfigsRequest_AlterConfigsResourceBuilder;
import dev.wirecord.kafka.AlterConfigsRequest_AlterableConfigBuilder;
import dev.wirecord.kafka.DescribeConfigsRequestBuilder;
import dev.wirecord.kafka.DescribeConfigsRequest_DescribeConfigsResourceBuilder;
import dev.wirecord.kafka.DescribeConfigsResponse.DescribeConfigsResult;
import dev.wirecord.kafka.IncrementalAlterConfigsRequestBuilder;
import dev.wirecord.kafka.IncrementalAlterConfigsRequest_AlterConfigsResourceBuilder;
import dev.wirecord.kafka.IncrementalAlterConfigsRequest_AlterableConfigBuilder;
import dev.wirecord.kafka.ListConfigResourcesRequestBuilder;
import dev.wirecord.record.RecordBatchBuilder;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The expected values were observed on two brokers of Kafka 4.4.0. A value is followed by its config source. */
class PerBrokerConfigsTest {

    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte LOGGER = 8;
    private static final String MAX_BYTES = "message.max.bytes";

    @AutoClose
    private final MockBroker kafka = MockBroker.builder().brokers(2).start();

    private <R> R send(int broker, KafkaRequest<R> request) throws Exception {
        try (KafkaConnection client = KafkaConnection.open(kafka.address().split(",", -1)[broker - 1])) {
            return client.send(request).get();
        }
    }

    private String describe(int broker, byte type, String resource, String name) throws Exception {
        var request = new DescribeConfigsRequestBuilder()
                .includeSynonyms(true)
                .resources(List.of(new DescribeConfigsRequest_DescribeConfigsResourceBuilder()
                        .resourceType(type)
                        .resourceName(resource)
                        .configurationKeys(List.of(name))
                        .build()))
                .build();
        DescribeConfigsResult result = send(broker, request).results().get(0);
        if (result.errorCode() != 0) {
            return "error " + result.errorCode();
        }
        return result.configs().stream()
                .map(config -> config.value() + "/" + config.configSource() + " "
                        + config.synonyms().stream()
                                .map(synonym -> synonym.value() + "/" + synonym.source())
                                .toList())
                .collect(Collectors.joining());
    }

    private short set(int broker, byte type, String resource, String name, String value) throws Exception {
        var request = new IncrementalAlterConfigsRequestBuilder()
                .resources(List.of(new IncrementalAlterConfigsRequest_AlterConfigsResourceBuilder()
                        .resourceType(type)
                        .resourceName(resource)
                        .configs(List.of(new IncrementalAlterConfigsRequest_AlterableConfigBuilder()
                                .name(name)
                                .value(value)
                                .build()))
                        .build()))
                .build();
        return send(broker, request).responses().get(0).errorCode();
    }

    private short replace(int broker, byte type, String resource, String name, String value) throws Exception {
        var request = new AlterConfigsRequestBuilder()
                .resources(List.of(new AlterConfigsRequest_AlterConfigsResourceBuilder()
                        .resourceType(type)
                        .resourceName(resource)
                        .configs(List.of(new AlterConfigsRequest_AlterableConfigBuilder()
                                .name(name)
                                .value(value)
                                .build()))
                        .build()))
                .build();
        return send(broker, request).responses().get(0).errorCode();
    }

    private short produceTo(int leader, int bytes) throws Exception {
        kafka.topic("orders").moveLeader(0, leader);
        var request = MockRequests.produce("orders", new RecordBatchBuilder(), "x".repeat(bytes))
                .build();
        try (KafkaConnection client = MockRequests.connect(kafka, leader, "client")) {
            return client.send(request)
                    .get()
                    .responses()
                    .get(0)
                    .partitionResponses()
                    .get(0)
                    .errorCode();
        }
    }

    @Test
    void aBrokersOwnConfigTakesPrecedenceOnThatBrokerOnly() throws Exception {
        kafka.topic("orders").create(1);
        assertEquals(0, set(2, BROKER, "2", MAX_BYTES, "500"));
        assertEquals(0, set(2, BROKER, "", MAX_BYTES, "2000"));

        assertEquals(0, produceTo(1, 1000));
        assertEquals(KafkaError.MESSAGE_TOO_LARGE.code(), produceTo(1, 3000));
        assertEquals(KafkaError.MESSAGE_TOO_LARGE.code(), produceTo(2, 1000));
        assertEquals("2000/3 [2000/3, 1048588/5]", describe(1, BROKER, "1", MAX_BYTES));
        assertEquals("2000/3 [2000/3, 1048588/5]", describe(1, TOPIC, "orders", "max.message.bytes"));
        assertEquals("500/2 [500/2, 2000/3, 1048588/5]", describe(2, BROKER, "2", MAX_BYTES));
        assertEquals("500/2 [500/2, 2000/3, 1048588/5]", describe(2, TOPIC, "orders", "max.message.bytes"));
        assertEquals("2000/3 [2000/3]", describe(2, BROKER, "", MAX_BYTES));

        assertEquals(0, set(1, TOPIC, "orders", "max.message.bytes", "1500"));
        assertEquals(0, produceTo(2, 1000));
    }

    @Test
    void theLeadersRetentionApplies() throws Exception {
        kafka.topic("orders").create(2).add(0, "key", "kept").add(1, "key", "deleted");
        assertEquals(0, set(2, BROKER, "2", "log.retention.ms", "9999999"));

        kafka.advance(Duration.ofDays(1));

        assertEquals("9999999/2 [9999999/2, 168/5]", describe(2, TOPIC, "orders", "retention.ms"));
        assertEquals(
                List.of("kept"),
                kafka.topic("orders").records().stream().map(MockRecord::value).toList());
    }

    @Test
    void configsSurviveARestartButNotAReset() throws Exception {
        assertEquals(0, replace(2, BROKER, "2", MAX_BYTES, "500"));
        kafka.stopBroker(2);
        var list = new ListConfigResourcesRequestBuilder()
                .resourceTypes(List.of(BROKER, LOGGER))
                .build();

        assertEquals(
                List.of("1", "2", "1", "2"),
                send(1, list).configResources().stream()
                        .map(resource -> resource.resourceName())
                        .toList());
        kafka.startBroker(2);
        assertEquals("500/2 [500/2, 1048588/5]", describe(2, BROKER, "2", MAX_BYTES));
        kafka.reset();
        assertEquals("1048588/5 [1048588/5]", describe(2, BROKER, "2", MAX_BYTES));
    }

    @Test
    void eachBrokerHasItsIdAndListener() throws Exception {
        assertEquals("2/4 [2/4]", describe(2, BROKER, "2", "node.id"));
        assertEquals("2/4 [2/4, -1/5]", describe(2, BROKER, "2", "broker.id"));
        String listener = "PLAINTEXT://" + kafka.address().split(",", -1)[1];
        assertEquals(listener + "/4 [" + listener + "/4, PLAINTEXT://:9092/5]", describe(2, BROKER, "2", "listeners"));
    }

    @Test
    void invalidChangesAndRequestsToAnotherBrokerAreRejected() throws Exception {
        short invalid = KafkaError.INVALID_REQUEST.code();
        assertEquals("error " + invalid, describe(1, BROKER, "2", MAX_BYTES));
        assertEquals("error " + invalid, describe(1, LOGGER, "2", "root"));
        assertEquals(invalid, set(1, BROKER, "2", MAX_BYTES, "500"));
        assertEquals(invalid, replace(1, BROKER, "2", MAX_BYTES, "500"));
        assertEquals(invalid, set(1, LOGGER, "2", "root", "WARN"));
        assertEquals(invalid, replace(2, LOGGER, "2", "root", "WARN"));
        assertEquals(invalid, set(2, BROKER, "2", MAX_BYTES, "x"));
        assertEquals(invalid, set(2, BROKER, "2", "log.retention.hours", "5"));
        assertEquals(KafkaError.INVALID_CONFIG.code(), set(2, LOGGER, "2", "unknown", "WARN"));
        assertEquals(KafkaError.INVALID_CONFIG.code(), set(2, BROKER, "2", "min.insync.replicas", "2"));
    }
}
