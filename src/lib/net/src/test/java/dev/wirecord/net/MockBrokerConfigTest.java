package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.InitProducerIdRequest;
import dev.wirecord.kafka.InitProducerIdRequestBuilder;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.JoinGroupRequestBuilder;
import dev.wirecord.kafka.JoinGroupResponse;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.net.clients.Await;
import dev.wirecord.oracle.broker.SharedBroker;
import dev.wirecord.record.RecordBatchBuilder;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
class MockBrokerConfigTest {

    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");

    /** Static configs of the shared broker. */
    private static final Map<String, String> SHARED = Map.of(
            "group.initial.rebalance.delay.ms", "0",
            "log.initial.task.delay.ms", "3600000",
            "num.io.threads", "2",
            "offsets.topic.num.partitions", "1",
            "offsets.topic.replication.factor", "1",
            "transaction.state.log.min.isr", "1",
            "group.consumer.heartbeat.interval.ms", "200",
            "group.consumer.min.heartbeat.interval.ms", "200",
            "group.share.heartbeat.interval.ms", "200",
            "group.share.min.heartbeat.interval.ms", "200");

    private static MockBrokerBuilder builder(Map<String, String> configs) {
        MockBrokerBuilder builder = MockBroker.builder();
        configs.forEach(builder::config);
        return builder;
    }

    private static Admin admin(String servers) {
        return Admin.create(Map.of("bootstrap.servers", servers));
    }

    private static ConfigEntry describe(Admin admin, ConfigResource resource, String name) throws Exception {
        return admin.describeConfigs(Set.of(resource), new DescribeConfigsOptions().includeSynonyms(true))
                .all()
                .get()
                .values()
                .iterator()
                .next()
                .get(name);
    }

    private static String alter(Admin admin, ConfigResource resource, String name, String value) throws Exception {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        return BothClusters.outcome(
                admin.incrementalAlterConfigs(Map.of(resource, List.of(set))).all());
    }

    @Test
    @Tag("slow")
    void staticConfigsAreDescribedAndBoundGroupConfigsAsInKafka() throws Exception {
        try (MockBroker kafka = builder(SHARED).start()) {
            assertIterableEquals(observe(SharedBroker.get().bootstrapServers()), observe(kafka.address()));
        }
    }

    private static List<String> observe(String servers) throws Exception {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "static-configs");
        List<String> seen = new ArrayList<>();
        try (Admin admin = admin(servers)) {
            for (String name : List.of(
                    "num.io.threads",
                    "offsets.topic.num.partitions",
                    "offsets.topic.replication.factor",
                    "transaction.state.log.min.isr")) {
                seen.add(describe(admin, BROKER, name).toString());
            }
            seen.add(describe(admin, BROKER, "log.initial.task.delay.ms").value());
            for (String protocol : List.of("consumer", "share")) {
                for (String name :
                        List.of("heartbeat.interval.ms", "min.heartbeat.interval.ms", "max.session.timeout.ms")) {
                    seen.add(describe(admin, BROKER, "group." + protocol + "." + name)
                            .toString());
                }
                String heartbeat = protocol + ".heartbeat.interval.ms";
                seen.add(describe(admin, group, heartbeat).toString());
                for (String value : List.of("199", "200", "15000", "15001")) {
                    seen.add(value + " " + alter(admin, group, heartbeat, value));
                }
            }
        }
        return seen;
    }

    @Test
    void topicsInheritStaticConfigsBelowDynamicOnes() throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        try (MockBroker kafka = builder(Map.of("message.max.bytes", "200")).start();
                Admin admin = admin(kafka.address());
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            for (int round = 0; round < 2; round++) {
                kafka.topic("orders").add("key", "value");
                assertEquals(
                        ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG,
                        describe(admin, topic, "max.message.bytes").source());
                assertEquals(KafkaError.NONE.code(), produce(client, 100));
                assertEquals(KafkaError.MESSAGE_TOO_LARGE.code(), produce(client, 200));

                alter(admin, new ConfigResource(ConfigResource.Type.BROKER, ""), "message.max.bytes", "400");

                assertEquals(KafkaError.NONE.code(), produce(client, 200));
                assertEquals(
                        List.of("400", "200", "1048588"),
                        describe(admin, topic, "max.message.bytes").synonyms().stream()
                                .map(ConfigEntry.ConfigSynonym::value)
                                .toList());
                kafka.reset();
            }
        }
    }

    private static short produce(KafkaConnection client, int bytes) throws Exception {
        return client.send(MockRequests.produce("orders", new RecordBatchBuilder(), "x".repeat(bytes))
                        .build())
                .get()
                .responses()
                .get(0)
                .partitionResponses()
                .get(0)
                .errorCode();
    }

    /** The configs that these tools set by default, without those of listeners and controllers. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            spring-kafka | delete.topic.enable=true group.initial.rebalance.delay.ms=0 offsets.topic.replication.factor=1 num.partitions=2
            Kafka Streams | log.cleaner.dedupe.buffer.size=2097152 group.min.session.timeout.ms=0 offsets.topic.num.partitions=5 transaction.state.log.num.partitions=5 transaction.state.log.replication.factor=1 auto.create.topics.enable=true
            Kafka Connect | auto.create.topics.enable=false log.cleaner.backoff.ms=100 log.cleaner.threads=1 log.cleaner.min.cleanable.ratio=0 connections.max.idle.ms=-1
            Testcontainers | node.id=1 process.roles=broker,controller offsets.topic.num.partitions=1 transaction.state.log.min.isr=1 log.flush.interval.messages=9223372036854775807
            share groups | group.coordinator.rebalance.protocols=classic,consumer,share share.coordinator.state.topic.replication.factor=1 share.coordinator.state.topic.min.isr=1
            """)
    void usualTestConfigsAreAcceptedAndDescribed(String tool, String configs) throws Exception {
        Map<String, String> values = Arrays.stream(configs.split(" "))
                .map(config -> config.split("=", 2))
                .collect(Collectors.toMap(config -> config[0], config -> config[1]));
        try (MockBroker kafka = builder(values).start();
                Admin admin = admin(kafka.address())) {
            for (Map.Entry<String, String> config : values.entrySet()) {
                ConfigEntry described = describe(admin, BROKER, config.getKey());
                assertEquals(config.getValue(), described.value(), tool);
                assertEquals(ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG, described.source(), config.getKey());
            }
        }
    }

    @Test
    void noValueIsAcceptedThatKafkasDefinitionRejects() {
        List<String> values = List.of(
                "",
                "x",
                "true",
                "0.5",
                "-3",
                "-2",
                "-1",
                "0",
                "1",
                "2",
                "10",
                "18",
                "23",
                "32768",
                "2147483647",
                "2147483648");
        List<String> invalid = new ArrayList<>();
        int accepted = 0;
        for (ConfigDef.ConfigKey key :
                AbstractKafkaConfig.CONFIG_DEF.configKeys().values()) {
            for (String value : values) {
                try {
                    MockBroker.builder().config(key.name, value);
                    accepted++;
                    new ConfigDef().define(key).parse(Map.of(key.name, value));
                } catch (IllegalArgumentException rejectedByTheMock) {
                    // Other tests check the messages.
                } catch (ConfigException e) {
                    invalid.add(key.name + "=" + value);
                }
            }
        }
        assertEquals(List.of(), invalid);
        assertTrue(accepted > 500, "accepted only " + accepted);
    }

    /** The value and the missing synonyms are those of Kafka 4.4.0. */
    @ParameterizedTest
    @CsvSource({"5, , 18000000", "5, 2, 120000", "-7, , -1"})
    void retentionFallsBackToMinutesAndHours(String hours, String minutes, String millis) throws Exception {
        MockBrokerBuilder builder = MockBroker.builder().config("log.retention.hours", hours);
        if (minutes != null) {
            builder.config("log.retention.minutes", minutes);
        }
        try (MockBroker kafka = builder.start();
                Admin admin = admin(kafka.address())) {
            kafka.topic("orders").add("key", "value");
            ConfigEntry retention =
                    describe(admin, new ConfigResource(ConfigResource.Type.TOPIC, "orders"), "retention.ms");
            kafka.advance(Duration.ofHours(6));

            assertEquals(millis, retention.value());
            assertEquals(List.of(), retention.synonyms());
            assertEquals(
                    millis.equals("-1") ? 1 : 0, kafka.topic("orders").records().size());
        }
    }

    @Test
    void socketConfigsSetTheLimits() throws Exception {
        try (MockBroker kafka =
                        builder(Map.of("socket.request.max.bytes", "1000")).start();
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            kafka.topic("orders").create(1);
            assertEquals(KafkaError.NONE.code(), produce(client, 500));
            assertThrows(ExecutionException.class, () -> produce(client, 1000));
        }
        try (MockBroker kafka = builder(Map.of("connections.max.idle.ms", "50")).start();
                Socket idle = new Socket(
                        InetAddress.getLoopbackAddress(),
                        Integer.parseInt(kafka.address().replaceAll(".*:", "")))) {
            idle.setSoTimeout((int) MockRequests.TIMEOUT.toMillis());
            assertEquals(-1, idle.getInputStream().read());
        }
    }

    @Test
    void aNodeIdIsRejectedForSeveralBrokers() {
        assertEquals(
                "node.id must not be set for 2 brokers; use firstBrokerId(..) or --first-broker-id",
                assertThrows(
                                IllegalArgumentException.class,
                                builder(Map.of("node.id", "1")).brokers(2)::start)
                        .getMessage());
    }

    @Test
    void topicCreationUsesTheConfigs() throws Exception {
        MockBrokerBuilder builder = builder(Map.of("num.partitions", "4", "default.replication.factor", "2"));
        try (MockBroker kafka = builder.brokers(3).start();
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            assertEquals(
                    List.of(2, 2, 2, 2),
                    metadata(client, "orders").partitions().stream()
                            .map(partition -> partition.replicaNodes().size())
                            .toList());
        }
        try (MockBroker kafka =
                        builder.config("auto.create.topics.enable", "FALSE").start();
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            assertEquals(List.of(), metadata(client, "orders").partitions());
        }
    }

    private static MetadataResponse.MetadataResponseTopic metadata(KafkaConnection client, String topic)
            throws Exception {
        return client.send(MockRequests.autoCreate(topic)).get().topics().get(0);
    }

    @Test
    @Tag("slow")
    void delayedAutoCreationRespondsAsKafkaDoes() throws Exception {
        try (MockBroker kafka = MockBroker.builder().delayAutoCreation(true).start();
                KafkaConnection mock = KafkaConnection.open(kafka.address());
                KafkaConnection real = KafkaConnection.open(SharedBroker.get().bootstrapServers())) {
            for (String topic : List.of("delayed-creation", "not a name")) {
                assertEquals(metadata(real, topic), metadata(mock, topic));
            }
            assertEquals(1, metadata(mock, "delayed-creation").partitions().size());
        }
    }

    @ParameterizedTest
    @CsvSource({"99, INVALID_SESSION_TIMEOUT", "100, NONE", "5000, NONE", "5001, INVALID_SESSION_TIMEOUT"})
    void classicSessionTimeoutsAreBounded(int timeoutMs, KafkaError expected) throws Exception {
        Map<String, String> configs =
                Map.of("group.min.session.timeout.ms", "100", "group.max.session.timeout.ms", "5000");
        try (MockBroker kafka = builder(configs).start();
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            JoinGroupRequest join = JoinGroupRequestBuilder.from(MockRequests.joinClassicGroup("shop", 1000))
                    .sessionTimeoutMs(timeoutMs)
                    .build();
            assertEquals(expected.code(), client.send(join).get().errorCode());
        }
    }

    @ParameterizedTest
    @CsvSource({"5000, NONE", "5001, INVALID_TRANSACTION_TIMEOUT"})
    void transactionTimeoutsAreBounded(int timeoutMs, KafkaError expected) throws Exception {
        try (MockBroker kafka =
                        builder(Map.of("transaction.max.timeout.ms", "5000")).start();
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            InitProducerIdRequest init = new InitProducerIdRequestBuilder()
                    .transactionalId("shop")
                    .transactionTimeoutMs(timeoutMs)
                    .build();
            assertEquals(expected.code(), client.send(init).get().errorCode());
        }
    }

    @Test
    void membersThatJoinWithinTheInitialDelayShareTheFirstGeneration() throws Exception {
        try (MockBroker kafka = builder(Map.of("group.initial.rebalance.delay.ms", "1000"))
                        .start();
                KafkaConnection first = MockRequests.connect(kafka, 1, "first");
                KafkaConnection second = MockRequests.connect(kafka, 1, "second")) {
            JoinGroupRequest join = MockRequests.joinClassicGroup("shop", 1000);
            CompletableFuture<JoinGroupResponse> leader = first.send(join);
            Await.until("the first member", () -> !kafka.group("shop").members().isEmpty());

            assertEquals(1, second.send(join).get().generationId());
            assertEquals(2, leader.get().members().size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "share"})
    void membersGetTheHeartbeatIntervalAndExpireAtTheSessionTimeout(String protocol) throws Exception {
        String prefix = "group." + protocol + ".";
        Map<String, String> configs = Map.of(
                prefix + "min.heartbeat.interval.ms", "50",
                prefix + "heartbeat.interval.ms", "70",
                prefix + "min.session.timeout.ms", "100",
                prefix + "session.timeout.ms", "100");
        try (MockBroker kafka = builder(configs).start();
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            int intervalMs = protocol.equals("share")
                    ? client.send(MockRequests.joinShareGroup("shop", "member", "orders"))
                            .get()
                            .heartbeatIntervalMs()
                    : client.send(MockRequests.joinConsumerGroup("shop", "member", "orders"))
                            .get()
                            .heartbeatIntervalMs();

            assertEquals(70, intervalMs);
            assertTrue(
                    kafka.exchanges().await(() -> kafka.group("shop").members().isEmpty(), MockRequests.TIMEOUT));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            group.max.size | 2 | broker config group.max.size is not supported by the mock
            listeners | PLAINTEXT://localhost:9092 | broker config listeners is not supported by the mock: it chooses its own ports; connect to MockBroker.address(), or set address(..) or --port
            listener.name.external.plain.sasl.jaas.config | secret | broker config listener.name.external.plain.sasl.jaas.config is not supported by the mock: use sasl(..) or --sasl-users
            delete.topic.enable | false | delete.topic.enable must be true, but was "false": the mock always deletes topics; inject TOPIC_DELETION_DISABLED with a rule
            log.retention.check.interval.ms | 100 | log.retention.check.interval.ms must be at least 300000, but was "100": the mock applies retention only in MockBroker.advance; call that instead
            group.coordinator.rebalance.protocols | classic | group.coordinator.rebalance.protocols must be classic,consumer or classic,consumer,share, but was "classic": the mock always has these protocols, and no streams groups; choose one with group.protocol on the client
            broker.id | -1 | broker.id must be at least 0, but was "-1": the mock does not generate broker ids; remove the config
            offsets.topic.replication.factor | 3 | offsets.topic.replication.factor must be at most the number of brokers (1), but was 3
            offsets.topic.replication.factor | 32768 | offsets.topic.replication.factor must be an integer from 1 to 32767, but was "32768"
            max.message.bytes | 2 | broker config max.message.bytes is not supported by the mock; use message.max.bytes
            log.retention.hours | 0 | log.retention.hours must be positive, or -1 for no limit, but was 0
            share.session.timeout.ms | 2 | broker config share.session.timeout.ms is not supported by the mock; use group.share.session.timeout.ms
            num.partitions | 0 | num.partitions must be an integer from 1 to 2147483647, but was "0"
            message.max.bytes | 1MB | message.max.bytes must be an integer from 0 to 2147483647, but was "1MB"
            auto.create.topics.enable | no | auto.create.topics.enable must be true or false, but was "no"
            log.cleanup.policy | burn | log.cleanup.policy must be a list of [compact, delete], but was "burn"
            default.replication.factor | 2 | default.replication.factor must be at most the number of brokers (1), but was 2
            group.max.session.timeout.ms | 5999 | group.min.session.timeout.ms must be at most group.max.session.timeout.ms (5999), but was 6000
            group.consumer.session.timeout.ms | 6000 | group.consumer.session.timeout.ms must be at least group.consumer.min.session.timeout.ms (45000), but was 6000
            group.share.max.heartbeat.interval.ms | 100 | group.share.heartbeat.interval.ms must be at most group.share.max.heartbeat.interval.ms (100), but was 5000
            """)
    void invalidConfigsAreRejectedByName(String name, String value, String message) {
        assertEquals(message, failure(Map.of(name, value)));
    }

    @Test
    void theHeartbeatIntervalMustBeBelowTheSessionTimeout() {
        assertEquals(
                "group.share.heartbeat.interval.ms must be less than group.share.session.timeout.ms (500), but was 500",
                failure(Map.of("group.share.min.session.timeout.ms", "1", "group.share.session.timeout.ms", "500")));
    }

    private static String failure(Map<String, String> configs) {
        return String.valueOf(assertThrows(
                        IllegalArgumentException.class,
                        () -> builder(configs).start().close())
                .getMessage());
    }
}
