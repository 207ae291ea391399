package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.ListGroupsRequest;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.net.rule.RequestContext;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What conditions and handlers learn about a request and its connection. */
class RequestContextTest {
    private static final HeartbeatRequest HEARTBEAT = new HeartbeatRequestBuilder().build();
    private static final HeartbeatResponse ALIVE = new HeartbeatResponseBuilder().build();

    private final List<RequestContext> seen = new CopyOnWriteArrayList<>();

    @Test
    void everyKindOfFunctionGetsTheContext() throws Exception {
        try (KafkaServer server = KafkaServer.start();
                RawClient client = new RawClient(server.address())) {
            server.on(HeartbeatRequest.class).answerWithContext((request, context) -> note(context, ALIVE));
            server.on(HeartbeatRequest.class)
                    .onCall(2)
                    .answerLaterWithContext(
                            (request, context) -> note(context, CompletableFuture.completedFuture(ALIVE)));
            server.on(HeartbeatRequest.class)
                    .whereWithContext((request, context) -> note(context, true))
                    .changeWithContext((request, response, context) -> note(context, response));

            client.add(1, HEARTBEAT).send().readCorrelationId();
            client.add(RawClient.FRAMES.encodeRequest(new RequestHeader(ApiKeys.HEARTBEAT, 4, 2, null), HEARTBEAT))
                    .send()
                    .readCorrelationId();

            assertEquals(
                    List.of("1raw", "1raw", "1raw", "4", "4", "4"),
                    seen.stream()
                            .map(context -> context.apiVersion() + context.clientId())
                            .toList());
            for (RequestContext context : seen) {
                assertEquals(client.socket().getLocalSocketAddress(), context.remoteAddress());
                assertEquals(OptionalInt.empty(), context.brokerId());
                assertEquals(Optional.empty(), context.principal());
                assertEquals(Optional.empty(), context.clientCertificate());
            }
        }
    }

    @Test
    void aProxyKnowsTheCertificateAndOnlyTheBrokerKnowsThePrincipal(@TempDir Path folder) throws Exception {
        SSLContext tls = TestCertificate.create(folder).identity();
        try (MockBroker mock = MockBroker.builder()
                        .brokers(2)
                        .sasl(SaslUsers.of(Map.of("alice", "secret")))
                        .start();
                KafkaProxy proxy = KafkaProxy.builder(mock.address())
                        .tls(tls)
                        .requireClientCertificates()
                        .start()) {
            for (ScriptedBroker broker : List.of(proxy, mock)) {
                broker.on(MetadataRequest.class)
                        .whereWithContext((request, context) -> note(context, true))
                        .delay(Duration.ZERO);
            }

            for (String address : List.of(proxy.address(), proxy.broker(2).address())) {
                try (KafkaConnection client = KafkaConnection.to(address)
                        .tls(tls)
                        .sasl(SaslLogin.plain("alice", "secret"))
                        .open()) {
                    client.send(new MetadataRequestBuilder().build()).get();
                }
            }

            assertEquals(
                    List.of("-1 - CN=broker", "1 alice -", "2 - CN=broker", "2 alice -"),
                    seen.stream()
                            .map(context -> context.brokerId().orElse(-1) + " "
                                    + context.principal().orElse("-") + " "
                                    + context.clientCertificate()
                                            .map(each -> each.getSubjectX500Principal()
                                                    .getName())
                                            .orElse("-"))
                            .toList());
        }
    }

    @Test
    void aRuleFailsOneClientAndNotAnother() throws Exception {
        try (MockBroker kafka = MockBroker.start()) {
            kafka.on(ListGroupsRequest.class)
                    .whereWithContext((request, context) -> context.clientId().equals("billing"))
                    .fail(KafkaError.CLUSTER_AUTHORIZATION_FAILED);

            try (Admin billing = Admin.create(Map.of("bootstrap.servers", kafka.address(), "client.id", "billing"));
                    Admin other = Admin.create(Map.of("bootstrap.servers", kafka.address()))) {
                Future<?> denied = billing.listGroups().all();
                assertInstanceOf(
                        ClusterAuthorizationException.class,
                        assertThrows(ExecutionException.class, denied::get).getCause());
                assertTrue(other.listGroups().all().get().isEmpty());
            }
        }
    }

    private <T> T note(RequestContext context, T result) {
        seen.add(context);
        return result;
    }
}
