package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.kafka.AlterClientQuotasRequestBuilder;
import dev.wirecord.kafka.AlterClientQuotasRequest_EntityDataBuilder;
import dev.wirecord.kafka.AlterClientQuotasRequest_EntryDataBuilder;
import dev.wirecord.kafka.AlterClientQuotasRequest_OpDataBuilder;
import dev.wirecord.kafka.CreateTopicsRequestBuilder;
import dev.wirecord.kafka.CreateTopicsRequest_CreatableTopicBuilder;
import dev.wirecord.kafka.DescribeClusterRequestBuilder;
import dev.wirecord.kafka.DescribeConfigsRequest;
import dev.wirecord.kafka.DescribeConfigsRequestBuilder;
import dev.wirecord.kafka.DescribeConfigsRequest_DescribeConfigsResourceBuilder;
import dev.wirecord.kafka.DescribeConfigsResponse;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.FetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.ListOffsetsRequestBuilder;
import dev.wirecord.kafka.ListOffsetsRequest_ListOffsetsPartitionBuilder;
import dev.wirecord.kafka.ListOffsetsRequest_ListOffsetsTopicBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.oracle.broker.KafkaBroker;
import dev.wirecord.record.Records;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.AuthenticationException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.security.scram.internals.ScramSaslClientProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls to a real broker, with TLS and logins. */
@Tag("slow")
class KafkaConnectionTest {

    private static final MetadataRequest ALL =
            new MetadataRequestBuilder().topics(null).build();

    @TempDir
    private static Path folder;

    private static KafkaBroker kafka;
    private static KafkaConnection broker;
    private static TestCertificate certificate;
    private static SecureListeners secure;

    @BeforeAll
    static void startBroker() throws Exception {
        certificate = TestCertificate.create(folder);
        secure = SecureListeners.choose();
        Map<String, String> config = new HashMap<>(secure.settings(certificate));
        config.put("listener.name.ssl.ssl.client.auth", "required");
        config.put(
                "listener.name.ssl.ssl.truststore.location",
                certificate.keyStore().toString());
        config.put("listener.name.ssl.ssl.truststore.password", TestCertificate.PASSWORD);
        kafka = KafkaBroker.start(config);
        broker = KafkaConnection.open(kafka.bootstrapServers());
        SecureListeners.addScramUser(broker);
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
        kafka.close();
    }

    @Test
    void requestsMetadataForAllTopics() throws Exception {
        String address = kafka.bootstrapServers();
        try (KafkaConnection broker = KafkaConnection.open(address)) {
            MetadataRequest request = new MetadataRequestBuilder().topics(null).build();
            MetadataResponse response = broker.send(request).join();
            response.topics().forEach(topic -> System.out.println(topic.name()));
        }
    }

    @Test
    void manyThreadsGetTheirOwnAnswers() {
        List<CompletableFuture<String>> names = IntStream.range(0, 500)
                .parallel()
                .mapToObj(number -> broker.send(configurationOf("topic-" + number))
                        .thenApply(response -> response.results().get(0).resourceName()))
                .toList();

        assertEquals(
                IntStream.range(0, 500).mapToObj(number -> "topic-" + number).toList(),
                names.stream().map(CompletableFuture::join).toList());
    }

    private static DescribeConfigsRequest configurationOf(String topic) {
        byte isTopic = 2;
        return new DescribeConfigsRequestBuilder()
                .resources(List.of(new DescribeConfigsRequest_DescribeConfigsResourceBuilder()
                        .resourceType(isTopic)
                        .resourceName(topic)
                        .build()))
                .build();
    }

    @Test
    void recordsNeedNotNameTheirResponse() {
        Object request = configurationOf("other");
        assertEquals(
                "other",
                broker.send(request, DescribeConfigsResponse.class)
                        .join()
                        .results()
                        .get(0)
                        .resourceName());
        CompletionException wrong = assertThrows(
                CompletionException.class,
                () -> broker.send(request, MetadataResponse.class).join());
        assertInstanceOf(IllegalArgumentException.class, wrong.getCause());
    }

    @Test
    void aProduceRequestWithoutAcksIsDoneWhenItIsWritten() throws Exception {
        createTopic("unheard");
        assertNull(broker.send(produce("unheard", 0, 5)).join());
        Await.until("the record arrives", () -> lastOffset("unheard") == 1);
    }

    private static void createTopic(String name) throws Exception {
        broker.send(new CreateTopicsRequestBuilder()
                        .topics(List.of(new CreateTopicsRequest_CreatableTopicBuilder()
                                .name(name)
                                .numPartitions(1)
                                .replicationFactor((short) 1)
                                .build()))
                        .build())
                .join();
        Await.until("the topic has a leader", () -> lastOffset(name) == 0);
    }

    private static ProduceRequest produce(String topic, int acks, int bytes) {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[bytes]));
        return new ProduceRequestBuilder()
                .acks((short) acks)
                .timeoutMs(1000)
                .topicData(List.of(new ProduceRequest_TopicProduceDataBuilder()
                        .name(topic)
                        .partitionData(List.of(new ProduceRequest_PartitionProduceDataBuilder()
                                .records(Records.of(records.buffer()))
                                .build()))
                        .build()))
                .build();
    }

    private static long lastOffset(String topic) {
        return broker.send(new ListOffsetsRequestBuilder()
                        .replicaId(-1)
                        .topics(List.of(new ListOffsetsRequest_ListOffsetsTopicBuilder()
                                .name(topic)
                                .partitions(List.of(new ListOffsetsRequest_ListOffsetsPartitionBuilder()
                                        .timestamp(-1)
                                        .build()))
                                .build()))
                        .build())
                .join()
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .offset();
    }

    @Test
    void versionsCanBeGiven() {
        List<ApiVersionRange> old = List.of(new ApiVersionRange(ApiKeys.METADATA, 1, 1));
        try (KafkaConnection connection =
                KafkaConnection.to(kafka.bootstrapServers()).versions(old).open()) {
            // Version 1 has no cluster id.
            assertNull(connection.send(ALL).join().clusterId());
            CompletionException unknown = assertThrows(
                    CompletionException.class,
                    () -> connection
                            .send(new DescribeClusterRequestBuilder().build())
                            .join());
            assertInstanceOf(UnsupportedVersionException.class, unknown.getCause());
            assertFalse(connection.send(ALL).join().brokers().isEmpty(), "one bad request ended the connection");
        }
    }

    @Test
    void tlsChecksTheBroker() throws Exception {
        SSLContext trust = certificate.trust();
        try (KafkaConnection connection = KafkaConnection.to("SSL://" + secure.tls())
                .tls(certificate.identity())
                .open()) {
            assertEquals(0, connection.send(ALL).join().errorCode());
        }
        String otherHost = secure.tls().replace("127.0.0.1", "localhost");
        assertRefused(
                SSLException.class, "localhost", KafkaConnection.to(otherHost).tls(trust));
        KafkaConnectionBuilder untrusted = KafkaConnection.to(secure.tls()).tls(SSLContext.getDefault());
        Throwable reason = assertThrows(UncheckedIOException.class, untrusted::open);
        while (reason.getCause() != null) {
            reason = reason.getCause();
        }
        assertInstanceOf(CertPathBuilderException.class, reason);
        assertRefused(SSLException.class, String.valueOf(reason.getMessage()), untrusted);
        assertRefused(
                SSLException.class,
                "does the listener use TLS?",
                KafkaConnection.to(kafka.bootstrapServers()).tls(trust));
        assertRefused(SSLException.class, "the listener uses TLS", KafkaConnection.to(secure.tls()));
    }

    @Test
    void aMissingClientCertificateIsAnSslException() throws Exception {
        SSLContext trust = certificate.trust();
        try (KafkaServer server = KafkaServer.builder()
                .tls(certificate.identity())
                .requireClientCertificates()
                .start()) {
            // The alert races with the first write.
            for (int i = 0; i < 10; i++) {
                for (String address : List.of(secure.tls(), server.address())) {
                    assertRefused(
                            SSLException.class,
                            address,
                            KafkaConnection.to(address).tls(trust));
                }
            }
        }
    }

    @Test
    void aRejectedTokenIsReportedWithItsStatus() {
        assertRefused(
                AuthenticationException.class,
                "status invalid_token",
                KafkaConnection.to(secure.sasl()).sasl(SaslLogin.oauthBearer(() -> "secret", Map.of("cluster", "a"))));
    }

    @Test
    void loginsAreAcceptedAndRefused() throws Exception {
        try (KafkaConnection connection = KafkaConnection.to(secure.sasl())
                .sasl(plain(SecureListeners.PASSWORD))
                .open()) {
            assertEquals(0, connection.send(ALL).join().errorCode());
        }
        try (KafkaConnection connection = KafkaConnection.to(secure.sasl())
                .sasl(SaslLogin.scramSha256(SecureListeners.USER, SecureListeners.PASSWORD))
                .open()) {
            assertEquals(0, connection.send(ALL).join().errorCode());
        }
        assertRefused(
                AuthenticationException.class,
                "Authentication with " + secure.sasl() + " failed: Authentication failed: Invalid username or password",
                KafkaConnection.to(secure.sasl()).sasl(plain("a wrong secret")));
        assertRefused(
                AuthenticationException.class,
                "Enabled mechanisms: PLAIN, SCRAM-SHA-256, OAUTHBEARER.",
                KafkaConnection.to(secure.sasl()).sasl(host -> client("CRAM-MD5", "secret")));
        assertRefused(
                AuthenticationException.class,
                "ILLEGAL_SASL_STATE",
                KafkaConnection.to(kafka.bootstrapServers()).sasl(plain("secret")));
    }

    /** The broker ends the session with the token, and takes no login within a second of the last. */
    @Test
    void aTokenIsUsedUntilItsEnd() throws Exception {
        AtomicReference<TestToken> token = new AtomicReference<>(TestToken.create());
        try (KafkaConnection connection = KafkaConnection.to(secure.sasl())
                .sasl(SaslLogin.oauthBearer(
                        () -> token.updateAndGet(last -> last.isUsable() ? last : TestToken.create())
                                .text()))
                .open()) {
            long end = System.nanoTime() + 2 * TestToken.LIFETIME.toNanos();
            while (System.nanoTime() < end) {
                assertEquals(0, connection.send(ALL).join().errorCode());
            }
        }
    }

    @Test
    void aSessionIsRenewedBeforeTheBrokerEndsIt() throws Exception {
        try (KafkaConnection connection = KafkaConnection.to(secure.sasl())
                .sasl(plain(SecureListeners.PASSWORD))
                .open()) {
            long end = System.nanoTime() + 2 * KafkaBroker.SESSION.toNanos();
            while (System.nanoTime() < end) {
                List<CompletableFuture<MetadataResponse>> answers =
                        Stream.generate(() -> connection.send(ALL)).limit(20).toList();
                answers.forEach(answer -> assertEquals(0, answer.join().errorCode()));
            }
        }
    }

    /** The long poll outlasts both the session and the connect timeout, and the backlog outlasts the next session. */
    @Test
    void reauthenticationSurvivesALongPollAndABacklog() throws Exception {
        createTopic("idle");
        createTopic("backlog");
        try (KafkaConnection connection = KafkaConnection.to(secure.sasl())
                .sasl(plain(SecureListeners.PASSWORD))
                .connectTimeout(KafkaBroker.SESSION)
                .requestTimeout(Duration.ofMinutes(2))
                .open()) {
            CompletableFuture<FetchResponse> longPoll = connection.send(fetch("idle", 2500));
            List<CompletableFuture<Void>> backlog = Stream.generate(() -> CompletableFuture.allOf(
                            connection.send(produce("backlog", 0, 1)), connection.send(fetch("idle", 2))))
                    .limit(1000)
                    .toList();
            assertEquals(
                    0, longPoll.join().responses().get(0).partitions().get(0).errorCode());
            backlog.forEach(CompletableFuture::join);
        }
        assertEquals(1000, lastOffset("backlog"));
    }

    private static FetchRequest fetch(String topic, int maxWaitMs) {
        return new FetchRequestBuilder()
                .maxWaitMs(maxWaitMs)
                .minBytes(1)
                .topics(List.of(new FetchRequest_FetchTopicBuilder()
                        .topic(topic)
                        .partitions(List.of(new FetchRequest_FetchPartitionBuilder()
                                .partitionMaxBytes(1024)
                                .build()))
                        .build()))
                .build();
    }

    @Test
    void aThrottleMayOutlastTheSessionAndTheRequestTimeout() throws Exception {
        broker.send(new AlterClientQuotasRequestBuilder()
                        .entries(List.of(new AlterClientQuotasRequest_EntryDataBuilder()
                                .entity(List.of(new AlterClientQuotasRequest_EntityDataBuilder()
                                        .entityType("client-id")
                                        .entityName("throttled")
                                        .build()))
                                .ops(List.of(new AlterClientQuotasRequest_OpDataBuilder()
                                        .key("producer_byte_rate")
                                        .value(10_000)
                                        .build()))
                                .build()))
                        .build())
                .join();
        // Metadata changes apply in order, so this also waits for the quota.
        createTopic("throttled");
        try (KafkaConnection connection = KafkaConnection.to(secure.sasl())
                .clientId("throttled")
                .sasl(plain(SecureListeners.PASSWORD))
                .requestTimeout(KafkaBroker.SESSION)
                .open()) {
            // 13 seconds of quota, measured over 10.
            int throttleMs =
                    connection.send(produce("throttled", 1, 130_000)).join().throttleTimeMs();
            assertTrue(throttleMs > KafkaBroker.SESSION.toMillis(), throttleMs + " ms");
            assertEquals(0, connection.send(ALL).join().errorCode());
        }
    }

    @Test
    void loginsOfSeveralSteps() throws Exception {
        ScramSaslClientProvider.initialize();
        try (KafkaConnection connection = KafkaConnection.to(secure.sasl())
                .sasl(host -> client("SCRAM-SHA-256", SecureListeners.PASSWORD))
                .open()) {
            assertEquals(0, connection.send(ALL).join().errorCode());
        }
        assertRefused(
                AuthenticationException.class,
                "Authentication with " + secure.sasl() + " failed",
                KafkaConnection.to(secure.sasl()).sasl(host -> client("SCRAM-SHA-256", "a wrong secret")));
    }

    private static SaslLogin plain(String password) {
        return SaslLogin.plain(SecureListeners.USER, password);
    }

    private static SaslClient client(String mechanism, String password) throws SaslException {
        return Sasl.createSaslClient(new String[] {mechanism}, null, "kafka", "127.0.0.1", Map.of(), user(password));
    }

    private static CallbackHandler user(String password) {
        return callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(SecureListeners.USER);
                } else if (callback instanceof PasswordCallback secret) {
                    secret.setPassword(password.toCharArray());
                }
            }
        };
    }

    private static void assertRefused(
            Class<? extends Exception> cause, String words, KafkaConnectionBuilder connection) {
        UncheckedIOException refusal = assertThrows(UncheckedIOException.class, connection::open);
        assertInstanceOf(cause, refusal.getCause());
        assertTrue(refusal.toString().contains(words), refusal.toString());
        for (Throwable each = refusal; each != null; each = each.getCause()) {
            assertFalse(each.toString().contains("secret"), each.toString());
        }
    }
}
