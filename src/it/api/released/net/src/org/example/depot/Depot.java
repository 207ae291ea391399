package org.example.depot;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.*;
import dev.wirecord.net.*;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.security.sasl.SaslException;

/** Uses connection, server, proxy and mock. Prints results only: no ports, times or error messages. */
public final class Depot {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String TOPIC = "orders";

    private Depot() {}

    public static void main(String[] args) {
        try (KafkaServer server = KafkaServer.builder()
                .registry(CodecRegistry.of(new KafkaCodecs()))
                .sasl(SaslUsers.of(Map.of("alice", "example")))
                .idleTimeout(TIMEOUT)
                .start()) {
            useServer(server);
            authenticateWithInvalidPassword(server);
        }
        try (MockBroker mock =
                MockBroker.builder().brokers(1).autoCreateTopics(false).start()) {
            useMock(mock);
            try (KafkaProxy proxy = KafkaProxy.builder(mock.address()).start()) {
                useProxy(proxy);
            }
            for (MockRecord record : mock.topic(TOPIC).await(4, TIMEOUT)) {
                print("stored", List.of(record.partition(), record.offset(), record.key(), record.value()));
            }
            mock.reset();
            print("topic exists after reset", mock.topic(TOPIC).exists());
        }
    }

    private static void useServer(KafkaServer server) {
        server.on(HeartbeatRequest.class)
                .answer(request -> new HeartbeatResponseBuilder()
                        .throttleTimeMs(request.generationId())
                        .build());
        server.on(HeartbeatRequest.class).onCall(2).fail(KafkaError.REBALANCE_IN_PROGRESS);
        server.on(HeartbeatRequest.class)
                .where(request -> request.generationId() == 3)
                .answerLater(request -> CompletableFuture.supplyAsync(
                        () -> new HeartbeatResponseBuilder().throttleTimeMs(300).build()));
        try (KafkaConnection connection = KafkaConnection.to(server.address())
                .clientId("depot")
                .connectTimeout(TIMEOUT)
                .requestTimeout(TIMEOUT)
                .sasl(SaslLogin.scramSha256("alice", "example"))
                .open()) {
            print(
                    "server offers Heartbeat",
                    connection.versions().stream()
                            .anyMatch(range -> range.apiKey() == HeartbeatRequestCodec.INSTANCE.apiKey()));
            for (int generation = 1; generation <= 3; generation++) {
                HeartbeatResponse response = connection
                        .send(new HeartbeatRequest("packers", generation, "packer-1", null, TaggedFields.EMPTY))
                        .join();
                print("heartbeat", List.of(response.errorCode(), response.throttleTimeMs()));
            }
        }
        RecordedExchange<HeartbeatRequest, HeartbeatResponse> exchange = server.await(HeartbeatRequest.class, TIMEOUT);
        print(
                "recorded",
                List.of(
                        exchange.id().apiKey(),
                        exchange.request().groupId(),
                        exchange.request().memberId()));
        server.verify(TIMEOUT);
    }

    private static void authenticateWithInvalidPassword(ScriptedBroker server) {
        try {
            KafkaConnection.to(server.address())
                    .sasl(SaslLogin.plain("alice", "invalid"))
                    .open()
                    .close();
        } catch (UncheckedIOException e) {
            print("invalid password causes SaslException", e.getCause() instanceof SaslException);
        }
    }

    private static void useMock(MockBroker mock) {
        MockTopic topic = mock.topic(TOPIC).create(1).add("stock", "apples");
        print("leader", topic.leader(0));
        try (KafkaConnection connection = KafkaConnection.open(mock.address())) {
            produce(connection, "pears");
            var partition = new OffsetCommitRequest_OffsetCommitRequestPartitionBuilder()
                    .committedOffset(2)
                    .build();
            var offsets = new OffsetCommitRequest_OffsetCommitRequestTopicBuilder()
                    .name(TOPIC)
                    .partitions(List.of(partition))
                    .build();
            connection
                    .send(new OffsetCommitRequestBuilder()
                            .groupId("packers")
                            .topics(List.of(offsets))
                            .build())
                    .join();
        }
        MockGroup group = mock.group("packers");
        print("committed", group.committed(TOPIC, 0).orElseThrow());
        mock.verify();
    }

    private static void useProxy(KafkaProxy proxy) {
        proxy.on(MetadataRequest.class)
                .change((request, response) -> MetadataResponseBuilder.from(response)
                        .clusterId("proxied")
                        .build());
        proxy.on(ProduceRequest.class).times(1).delay(Duration.ofMillis(1)).fail(KafkaError.NOT_LEADER_OR_FOLLOWER);
        try (KafkaConnection connection = KafkaConnection.open(proxy.address())) {
            MetadataResponse metadata = connection
                    .send(new MetadataRequestBuilder().topics(null).build(), MetadataResponse.class)
                    .join();
            print(
                    "metadata",
                    List.of(metadata.clusterId(), metadata.topics().get(0).name()));
            var advertised = metadata.brokers().get(0);
            ProxiedBroker broker = proxy.broker(advertised.nodeId());
            print("proxy advertises itself", broker.address().endsWith(":" + advertised.port()));
            produce(connection, "quinces");
            produce(connection, "plums");
            proxy.on(ProduceRequest.class).disconnect(Moment.AFTER_HANDLING);
            produce(connection, "figs");
        } catch (CompletionException e) {
            print("disconnect causes IOException", e.getCause() instanceof IOException);
        }
        proxy.verify(TIMEOUT);
        print("undecoded", proxy.undecoded());
    }

    private static void produce(KafkaConnection connection, String value) {
        Records records = new RecordBatchBuilder()
                .compression(Compression.GZIP)
                .append(
                        System.currentTimeMillis(),
                        StandardCharsets.UTF_8.encode("order"),
                        StandardCharsets.UTF_8.encode(value))
                .build();
        var partition = new ProduceRequest_PartitionProduceDataBuilder()
                .records(records)
                .build();
        var topic = new ProduceRequest_TopicProduceDataBuilder()
                .name(TOPIC)
                .partitionData(List.of(partition))
                .build();
        ProduceResponse response = connection
                .send(new ProduceRequestBuilder()
                        .acks((short) 1)
                        .topicData(List.of(topic))
                        .build())
                .join();
        var result = response.responses().get(0).partitionResponses().get(0);
        print(
                "produce " + value,
                result.errorCode() == 0 ? "offset " + result.baseOffset() : "error " + result.errorCode());
    }

    private static void print(String label, Object value) {
        System.out.println(label + ": " + value);
    }
}
