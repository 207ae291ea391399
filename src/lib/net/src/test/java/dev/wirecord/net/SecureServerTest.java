package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.DescribeClusterRequest;
import dev.wirecord.kafka.DescribeClusterRequestBuilder;
import dev.wirecord.kafka.DescribeClusterResponseBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseBrokerBuilder;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.net.sasl.ScramCredential;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own client and ours at a server with TLS, with logins, and with both. */
class SecureServerTest {

    private static final String USER = "alice";
    private static final String PASSWORD = "alice's secret";
    private static final SaslUsers USERS = SaslUsers.of(Map.of(USER, PASSWORD));

    @TempDir
    private static Path folder;

    private static TestCertificate certificate;

    @BeforeAll
    static void createCertificate() throws Exception {
        certificate = TestCertificate.create(folder);
    }

    @Test
    void withTls() throws Exception {
        try (KafkaServer server = start(KafkaServer.builder().tls(certificate.identity()))) {
            assertEquals("ours", clusterId(server, tls()));
            try (KafkaConnection connection = KafkaConnection.to(server.address())
                    .tls(certificate.trust())
                    .open()) {
                assertEquals("ours", clusterId(connection));
            }
            assertThrows(
                    UncheckedIOException.class,
                    () -> KafkaConnection.to(server.address())
                            .connectTimeout(Duration.ofSeconds(10))
                            .open(),
                    "a client without TLS got in");
            assertEquals("ours", clusterId(server, tls()), "one bad client has ended the server");
        }
    }

    @Test
    void withCertificatesOnBothSides() throws Exception {
        try (KafkaServer server =
                start(KafkaServer.builder().tls(certificate.identity()).requireClientCertificates())) {
            Map<String, Object> withKey = new HashMap<>(tls());
            withKey.put("ssl.keystore.location", certificate.keyStore().toString());
            withKey.put("ssl.keystore.password", TestCertificate.PASSWORD);
            assertEquals("ours", clusterId(server, withKey));
            try (KafkaConnection connection = KafkaConnection.to(server.address())
                    .tls(certificate.identity())
                    .open()) {
                assertEquals("ours", clusterId(connection));
            }

            assertInstanceOf(SslAuthenticationException.class, refusal(server, tls()));
        }
        assertThrows(
                IllegalStateException.class,
                () -> KafkaServer.builder().requireClientCertificates().start());
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void withALogin(String mechanism) throws Exception {
        try (KafkaServer server = start(KafkaServer.builder().sasl(USERS))) {
            assertEquals("ours", clusterId(server, login("SASL_PLAINTEXT", mechanism, PASSWORD)));
            assertInstanceOf(
                    SaslAuthenticationException.class,
                    refusal(server, login("SASL_PLAINTEXT", mechanism, "a wrong one")));
            assertTrue(server.exchanges().all().stream()
                    .noneMatch(said -> said.toString().contains("secret")));
        }
    }

    @Test
    void withStoredKeysAndOneMechanism() throws Exception {
        var stored = new ScramFormatter(ScramMechanism.SCRAM_SHA_512).generateCredential(PASSWORD, 8192);
        byte[] salt = stored.salt();
        byte[] storedKey = stored.storedKey();
        byte[] serverKey = stored.serverKey();
        Map<String, ScramCredential> keys = Map.of("alice", ScramCredential.of(salt, storedKey, serverKey, 8192));
        SaslUsers users = SaslUsers.fromScramCredentials((user, mechanism) -> Optional.ofNullable(keys.get(user)))
                .withMechanisms("SCRAM-SHA-512");
        try (KafkaServer server = start(KafkaServer.builder().sasl(users))) {
            assertEquals("ours", clusterId(server, login("SASL_PLAINTEXT", "SCRAM-SHA-512", PASSWORD)));
            assertInstanceOf(
                    SaslAuthenticationException.class,
                    refusal(server, login("SASL_PLAINTEXT", "SCRAM-SHA-512", "wrong")));
            assertInstanceOf(
                    UnsupportedSaslMechanismException.class,
                    refusal(server, login("SASL_PLAINTEXT", "SCRAM-SHA-256", PASSWORD)));
        }
    }

    @Test
    void saslOnAPlaintextPortFailsAtOnce() {
        try (KafkaServer server = start(KafkaServer.builder())) {
            assertInstanceOf(
                    IllegalSaslStateException.class, refusal(server, login("SASL_PLAINTEXT", "PLAIN", PASSWORD)));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void kafkaClientsNegotiatesRestrictedVersions(int version) throws Exception {
        try (KafkaServer server = start(KafkaServer.builder()
                .sasl(USERS)
                .versions(ApiVersionsRequest.class, 0, version)
                .versions(SaslAuthenticateRequest.class, version, version)
                .versions(DescribeClusterRequest.class, version, version))) {
            assertEquals("ours", clusterId(server, login("SASL_PLAINTEXT", "SCRAM-SHA-256", PASSWORD)));
        }
    }

    @Test
    void kafkaClientsAcceptsTheLongestSessionLifetime() throws Exception {
        try (KafkaServer server =
                start(KafkaServer.builder().sasl(USERS).sessionLifetime(Duration.ofMillis(Long.MAX_VALUE)))) {
            assertEquals("ours", clusterId(server, login("SASL_PLAINTEXT", "PLAIN", PASSWORD)));
        }
    }

    @Test
    void kafkaClientsSendsRawTokensIfOnlyHandshakeV0IsOffered() throws Exception {
        try (KafkaServer server = start(KafkaServer.builder().sasl(USERS).versions(SaslHandshakeRequest.class, 0, 0))) {
            assertEquals("ours", clusterId(server, login("SASL_PLAINTEXT", "PLAIN", PASSWORD)));
        }
    }

    @Test
    void aClientOfTheJdkIsDisposedOf() throws Exception {
        AtomicInteger disposed = new AtomicInteger();
        SaslLogin login = host -> {
            SaslClient client = jdkClient("PLAIN", host);
            return (SaslClient) Proxy.newProxyInstance(
                    SaslClient.class.getClassLoader(), new Class<?>[] {SaslClient.class}, (self, method, arguments) -> {
                        if (method.getName().equals("dispose")) {
                            disposed.incrementAndGet();
                        }
                        return method.invoke(client, arguments);
                    });
        };
        try (KafkaServer server = start(KafkaServer.builder().sasl(USERS));
                KafkaConnection connection =
                        KafkaConnection.to(server.address()).sasl(login).open()) {
            assertEquals("ours", clusterId(connection));
            assertEquals(1, disposed.get());

            KafkaConnectionBuilder unknown =
                    KafkaConnection.to(server.address()).sasl(host -> jdkClient("UNHEARD-OF", host));
            Throwable refusal = Objects.requireNonNull(
                    assertThrows(UncheckedIOException.class, unknown::open).getCause());
            assertInstanceOf(SaslException.class, refusal);
            assertTrue(refusal.toString().contains("no security provider of this JVM"), refusal.toString());
        }
    }

    private static SaslClient jdkClient(String mechanism, String host) throws SaslException {
        return Sasl.createSaslClient(new String[] {mechanism}, null, "kafka", host, Map.of(), callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(USER);
                } else if (callback instanceof PasswordCallback secret) {
                    secret.setPassword(PASSWORD.toCharArray());
                }
            }
        });
    }

    @Test
    void withALoginAndTls() throws Exception {
        try (KafkaServer server = start(KafkaServer.builder().sasl(USERS).tls(certificate.identity()))) {
            Map<String, Object> settings = new HashMap<>(tls());
            settings.putAll(login("SASL_SSL", "SCRAM-SHA-512", PASSWORD));
            assertEquals("ours", clusterId(server, settings));
        }
    }

    @Test
    void aMockWithALoginAndTls() throws Exception {
        MockBrokerBuilder secure = MockBroker.builder().brokers(2).sasl(USERS).tls(certificate.identity());
        try (MockBroker kafka = secure.start()) {
            Map<String, Object> settings = new HashMap<>(tls());
            settings.putAll(login("SASL_SSL", "SCRAM-SHA-512", PASSWORD));
            settings.put("bootstrap.servers", kafka.address());
            try (Admin admin = Admin.create(settings)) {
                assertEquals(2, admin.describeCluster().nodes().get().size());
            }
        }
    }

    @Test
    void aMechanismThatTheServerLacks() throws Exception {
        try (KafkaServer server = start(KafkaServer.builder().sasl(USERS))) {
            Map<String, Object> settings = new HashMap<>(login("SASL_PLAINTEXT", "OAUTHBEARER", PASSWORD));
            settings.put(
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
                            + " unsecuredLoginStringClaim_sub=\"alice\";");
            assertInstanceOf(UnsupportedSaslMechanismException.class, refusal(server, settings));
        }
    }

    @Test
    void nobodyGetsInWithoutALogin() throws Exception {
        try (KafkaServer server = start(KafkaServer.builder().sasl(USERS));
                KafkaConnection stranger = KafkaConnection.to(server.address())
                        .versions(List.of(new ApiVersionRange(ApiKeys.DESCRIBE_CLUSTER, 0, 1)))
                        .open()) {
            assertThrows(Exception.class, () -> clusterId(stranger));
            assertTrue(server.exchanges()
                    .of(DescribeClusterRequest.class)
                    .get(0)
                    .response()
                    .isEmpty());
        }
    }

    @Test
    @Tag("slow")
    void sessionsAreRenewed() throws Exception {
        // A request in mid-session has the other half of the lifetime to arrive.
        Duration lifetime = Duration.ofSeconds(4);
        try (KafkaServer server = start(KafkaServer.builder().sasl(USERS).sessionLifetime(lifetime));
                KafkaConnection connection = KafkaConnection.to(server.address())
                        .sasl(SaslLogin.plain(USER, PASSWORD))
                        .open();
                Admin admin = admin(server, login("SASL_PLAINTEXT", "PLAIN", PASSWORD))) {
            assertEquals("ours", admin.describeCluster().clusterId().get());
            long clients = clients(server);
            for (int half = 0; half < 4; half++) {
                Thread.sleep(lifetime.toMillis() / 2);
                assertEquals("ours", clusterId(connection));
                assertEquals("ours", admin.describeCluster().clusterId().get());
            }
            assertEquals(clients, clients(server), "a connection was lost and made again");
            assertTrue(server.exchanges().of(SaslHandshakeRequest.class).size() >= clients + 2);
        }
    }

    private static long clients(KafkaServer server) {
        return server.exchanges().all().stream()
                .map(RecordedExchange::client)
                .distinct()
                .count();
    }

    private static KafkaServer start(KafkaServerBuilder options) {
        KafkaServer server = options.start();
        Endpoint here = Endpoint.parse(server.address());
        server.on(MetadataRequest.class)
                .answer(request -> new MetadataResponseBuilder()
                        .brokers(List.of(new MetadataResponse_MetadataResponseBrokerBuilder()
                                .host(here.host())
                                .port(here.port())
                                .build()))
                        .build());
        server.on(DescribeClusterRequest.class)
                .answer(request ->
                        new DescribeClusterResponseBuilder().clusterId("ours").build());
        return server;
    }

    private static String clusterId(KafkaConnection connection) {
        return connection
                .send(new DescribeClusterRequestBuilder().build())
                .join()
                .clusterId();
    }

    private static String clusterId(KafkaServer server, Map<String, Object> settings) throws Exception {
        try (Admin admin = admin(server, settings)) {
            return admin.describeCluster().clusterId().get();
        }
    }

    private static @Nullable Throwable refusal(KafkaServer server, Map<String, Object> settings) {
        return assertThrows(ExecutionException.class, () -> clusterId(server, settings))
                .getCause();
    }

    private static Admin admin(KafkaServer server, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", server.address());
        all.put("request.timeout.ms", 20_000);
        all.put("default.api.timeout.ms", 20_000);
        return Admin.create(all);
    }

    private static Map<String, Object> tls() {
        return Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.location",
                certificate.keyStore().toString(),
                "ssl.truststore.password",
                TestCertificate.PASSWORD);
    }

    private static Map<String, Object> login(String protocol, String mechanism, String password) {
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        return Map.of(
                "security.protocol",
                protocol,
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                "org.apache.kafka.common.security." + module + " required username=\"" + USER + "\" password=\""
                        + password + "\";");
    }
}
