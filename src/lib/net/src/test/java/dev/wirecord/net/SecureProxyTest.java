package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.net.clients.Await;
import dev.wirecord.oracle.broker.KafkaBroker;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own client, a proxy, and a real broker that wants TLS or a login. */
@Tag("slow")
class SecureProxyTest {

    @TempDir
    private static Path folder;

    private static KafkaBroker kafka;
    private static TestCertificate certificate;
    private static SecureListeners secure;

    @BeforeAll
    static void startBroker() throws Exception {
        certificate = TestCertificate.create(folder);
        secure = SecureListeners.choose();
        kafka = KafkaBroker.start(secure.settings(certificate));
        try (KafkaConnection broker = KafkaConnection.open(kafka.bootstrapServers())) {
            SecureListeners.addScramUser(broker);
        }
    }

    @AfterAll
    static void stopBroker() {
        kafka.close();
    }

    @Test
    void tlsIsSetForEachSide() throws Exception {
        KafkaProxyBuilder toTls = KafkaProxy.builder(secure.tls()).clusterTls(certificate.trust());
        try (KafkaProxy proxy = toTls.start()) {
            assertStays(proxy, Map.of());
        }
        try (KafkaProxy proxy = toTls.tls(certificate.identity()).start()) {
            assertStays(proxy, tls());
        }
        try (KafkaProxy proxy = KafkaProxy.builder(kafka.bootstrapServers())
                .tls(certificate.identity())
                .start()) {
            assertStays(proxy, tls());
        }
    }

    @Test
    void clientsCanBeAskedForCertificates() throws Exception {
        try (KafkaProxy proxy = KafkaProxy.builder(kafka.bootstrapServers())
                .tls(certificate.identity())
                .requireClientCertificates()
                .start()) {
            Map<String, Object> withKey = new HashMap<>(tls());
            withKey.put("ssl.keystore.location", certificate.keyStore().toString());
            withKey.put("ssl.keystore.password", TestCertificate.PASSWORD);
            assertStays(proxy, withKey);

            ExecutionException refusal = assertThrows(ExecutionException.class, () -> assertStays(proxy, tls()));
            assertInstanceOf(SslAuthenticationException.class, refusal.getCause());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256"})
    void loginsPassThroughAndAreRenewed(String mechanism) throws Exception {
        try (KafkaProxy proxy = KafkaProxy.to(secure.sasl())) {
            try (Admin admin = admin(proxy, login(mechanism, SecureListeners.PASSWORD))) {
                Await.until("a second login of a connection", () -> {
                    admin.describeCluster().clusterId().get();
                    return hasLoggedInAgain(proxy);
                });
            }

            ExecutionException refusal = assertThrows(
                    ExecutionException.class, () -> assertStays(proxy, login(mechanism, "a wrong password")));
            assertInstanceOf(SaslAuthenticationException.class, refusal.getCause());
        }
    }

    private static boolean hasLoggedInAgain(KafkaProxy proxy) {
        List<String> logins = StreamSupport.stream(proxy.exchanges().spliterator(), false)
                .filter(said -> said.id().apiKey() == ApiKeys.SASL_HANDSHAKE)
                .map(RecordedExchange::client)
                .toList();
        return logins.size() > Set.copyOf(logins).size();
    }

    private static void assertStays(KafkaProxy proxy, Map<String, Object> settings) throws Exception {
        try (Admin admin = admin(proxy, settings)) {
            Node node = admin.describeCluster().nodes().get().iterator().next();
            assertEquals(proxy.broker(1).address(), node.host() + ":" + node.port());
            assertTrue(admin.listTopics().names().get().isEmpty());
        }
    }

    private static Admin admin(KafkaProxy proxy, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", proxy.address());
        all.put("default.api.timeout.ms", 20_000);
        all.put("request.timeout.ms", 20_000);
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

    private static Map<String, Object> login(String mechanism, String password) {
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                "org.apache.kafka.common.security." + module + " required username=\"" + SecureListeners.USER
                        + "\" password=\"" + password + "\";");
    }
}
