package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExchangesTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private KafkaServer server;
    private KafkaConnection client;

    @BeforeEach
    void start() {
        server = KafkaServer.start();
        server.on(HeartbeatRequest.class).answer(request -> new HeartbeatResponseBuilder().build());
        server.on(ProduceRequest.class).answer(request -> new ProduceResponseBuilder().build());
        client = KafkaConnection.open(server.address());
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private CompletableFuture<HeartbeatResponse> heartbeat(String group) {
        return client.send(new HeartbeatRequestBuilder().groupId(group).build());
    }

    /** A client in the background. */
    private CompletableFuture<HeartbeatResponse> heartbeatSoon(String group) {
        return CompletableFuture.supplyAsync(
                () -> heartbeat(group).join(), CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS));
    }

    @Test
    void showWhatWasSaid() {
        server.on(HeartbeatRequest.class).onCall(2).fail(KafkaError.REBALANCE_IN_PROGRESS);
        heartbeat("orders").join();
        heartbeat("payments").join();

        List<RecordedExchange<HeartbeatRequest, HeartbeatResponse>> heartbeats =
                server.exchanges().of(HeartbeatRequest.class);
        assertEquals(
                List.of("orders", "payments"),
                heartbeats.stream().map(said -> said.request().groupId()).toList());
        assertEquals(27, heartbeats.get(1).response().orElseThrow().errorCode());
        assertEquals(Set.of(KafkaError.REBALANCE_IN_PROGRESS), heartbeats.get(1).errors());
        assertTrue(
                heartbeats
                        .get(1)
                        .toString()
                        .matches("Heartbeat v4 from 127\\.0\\.0\\.1:\\d+: REBALANCE_IN_PROGRESS after \\d+ ms"),
                heartbeats.get(1).toString());
        assertEquals("ApiVersions (1), Heartbeat (2)", server.exchanges().toString());

        server.reset();
        assertEquals(List.of(), server.exchanges().all());
    }

    @Test
    void returnsTheRequestsOfOneType() throws IOException {
        heartbeat("orders").join();
        HeartbeatRequest first =
                server.exchanges().of(HeartbeatRequest.class).get(0).request();
        assertEquals("orders", first.groupId());
    }

    @Test
    void awaitClientsInTheBackground() {
        CompletableFuture<HeartbeatResponse> late = heartbeatSoon("late");

        assertEquals(
                "late", server.await(HeartbeatRequest.class, LIMIT).request().groupId());
        assertEquals(0, late.join().errorCode());

        CompletableFuture<HeartbeatResponse> later = heartbeatSoon("later");
        assertEquals(
                "later",
                server.exchanges()
                        .await(
                                HeartbeatRequest.class,
                                said -> said.request().groupId().equals("later"),
                                LIMIT)
                        .request()
                        .groupId());
        assertEquals(0, later.join().errorCode());
    }

    @Test
    void sayWhatCameInsteadOfWhatWasAwaited() {
        heartbeat("orders").join();

        AssertionError missing =
                assertThrows(AssertionError.class, () -> server.await(FetchRequest.class, Duration.ofMillis(50)));
        assertEquals(
                "No matching FetchRequest within 0.05 s. These APIs were called: ApiVersions (1), Heartbeat (1)",
                missing.getMessage());
    }

    @Test
    void rulesAreAwaited() {
        // The two rules of the set-up are verified, too.
        client.send(new ProduceRequestBuilder().acks((short) 1).build()).join();
        heartbeat("orders").join();
        server.on(HeartbeatRequest.class).onCall(1).fail(KafkaError.REBALANCE_IN_PROGRESS);
        assertThrows(AssertionError.class, () -> server.verify(Duration.ofMillis(50)));

        CompletableFuture<HeartbeatResponse> late = heartbeatSoon("late");
        server.verify(LIMIT);
        assertEquals(27, late.join().errorCode());
    }

    @Test
    void anAnswerThatNeverCameIsOver() {
        server.on(HeartbeatRequest.class).disconnect(Moment.AFTER_HANDLING);
        assertThrows(CompletionException.class, () -> heartbeat("orders").join());

        RecordedExchange<?, ?> lost = server.await(HeartbeatRequest.class, LIMIT);
        assertTrue(lost.response().isEmpty());
        assertTrue(lost.toString().endsWith(": no response"), lost.toString());
    }

    @Test
    void recordsAreShownToWhoAsksForThem() {
        client.send(new ProduceRequestBuilder()
                        .acks((short) 1)
                        .topicData(List.of(new ProduceRequest_TopicProduceDataBuilder()
                                .name("orders")
                                .partitionData(List.of(new ProduceRequest_PartitionProduceDataBuilder()
                                        .records(new RecordBatchBuilder()
                                                .append(
                                                        1,
                                                        "key".getBytes(StandardCharsets.UTF_8),
                                                        "hello".getBytes(StandardCharsets.UTF_8))
                                                .build())
                                        .build()))
                                .build()))
                        .build())
                .join();

        RecordedExchange<ProduceRequest, ?> said =
                server.exchanges().of(ProduceRequest.class).get(0);
        assertEquals("key=*****", record(said));
        assertEquals("key=hello", record(said.withRecordValues()));
    }

    private static String record(RecordedExchange<ProduceRequest, ?> said) {
        Record record = said.request()
                .topicData()
                .get(0)
                .partitionData()
                .get(0)
                .records()
                .iterator()
                .next()
                .iterator()
                .next();
        return StandardCharsets.UTF_8.decode(record.key()) + "=" + StandardCharsets.UTF_8.decode(record.value());
    }

    @Test
    void passwordsAreNotShown() {
        try (KafkaServer guarded = KafkaServer.builder()
                .sasl(SaslUsers.of(Map.of("alice", "secret")))
                .start()) {
            KafkaConnection.to(guarded.address())
                    .sasl(SaslLogin.plain("alice", "secret"))
                    .open()
                    .close();
            SaslAuthenticateRequest login = guarded.exchanges()
                    .of(SaslAuthenticateRequest.class)
                    .get(0)
                    .withRecordValues()
                    .request();
            assertFalse(
                    StandardCharsets.UTF_8.decode(login.authBytes()).toString().contains("secret"));
        }
    }

    @Test
    void onlyTheLastAreKept() {
        List<CompletableFuture<HeartbeatResponse>> answers = IntStream.range(0, 1500)
                .mapToObj(number -> heartbeat("group-" + number))
                .toList();
        answers.forEach(CompletableFuture::join);

        List<RecordedExchange<?, ?>> kept = server.exchanges().all();
        assertEquals(1000, kept.size());
        assertEquals("group-1499", ((HeartbeatRequest) kept.get(999).request()).groupId());
    }
}
