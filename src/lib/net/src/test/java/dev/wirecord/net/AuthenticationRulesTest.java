package dev.wirecord.net;

import static dev.wirecord.net.SaslScript.USERS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ListGroupsRequest;
import dev.wirecord.kafka.ListGroupsResponseBuilder;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslAuthenticateResponse;
import dev.wirecord.kafka.SaslAuthenticateResponseBuilder;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.kafka.SaslHandshakeResponse;
import dev.wirecord.kafka.SaslHandshakeResponseBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Rules come before built-in authentication, but can neither grant it nor keep a connection open after it has failed. */
class AuthenticationRulesTest {
    private static final SaslHandshakeResponse ACCEPTED = new SaslHandshakeResponseBuilder().build();
    private static final SaslAuthenticateResponse SUCCESS = new SaslAuthenticateResponseBuilder().build();
    private static final SaslAuthenticateResponse FAILURE = new SaslAuthenticateResponseBuilder()
            .errorCode(KafkaError.SASL_AUTHENTICATION_FAILED.code())
            .build();

    @Test
    void clearingTheErrorCodeStillCloses() throws Exception {
        assertResults(
                "plain wrong+plain+alice",
                "0 0 closed",
                broker -> broker.on(SaslAuthenticateRequest.class).change((request, response) -> SUCCESS));
        assertResults(
                "unknown plain",
                "0 closed",
                broker -> broker.on(SaslHandshakeRequest.class).change((request, response) -> ACCEPTED));
    }

    @Test
    void anInjectedErrorCloses() throws Exception {
        assertResults(
                "plain plain",
                "33 closed",
                broker -> broker.on(SaslHandshakeRequest.class).fail(KafkaError.UNSUPPORTED_SASL_MECHANISM));
        assertResults(
                "plain alice alice",
                "0 58 closed",
                broker -> broker.on(SaslAuthenticateRequest.class).fail(KafkaError.SASL_AUTHENTICATION_FAILED));
        assertResults(
                "plain alice alice",
                "0 58 closed",
                broker -> broker.on(SaslAuthenticateRequest.class).answer(request -> FAILURE));
        assertResults(
                "plain alice+list",
                "0 58 closed",
                broker -> broker.on(SaslAuthenticateRequest.class).change((request, response) -> FAILURE));
        assertResults(
                "plain alice+list",
                "0 -1 closed",
                broker -> broker.on(SaslAuthenticateRequest.class).change((request, response) -> {
                    throw new IllegalStateException("broken rule");
                }));
    }

    @Test
    void pipelinedRequestsDoNotOvertakeALateFailure() throws Exception {
        AtomicInteger handled = new AtomicInteger();
        assertResults("plain alice+alice+list", "0 58 closed", broker -> {
            broker.on(ListGroupsRequest.class).answer(request -> {
                handled.incrementAndGet();
                return new ListGroupsResponseBuilder().build();
            });
            broker.on(SaslAuthenticateRequest.class)
                    .onCall(1)
                    .answerLater(request -> new CompletableFuture<SaslAuthenticateResponse>()
                            .completeOnTimeout(FAILURE, 100, TimeUnit.MILLISECONDS));
        });
        assertEquals(0, handled.get());
    }

    @Test
    void aRuleNeverAuthenticates() throws Exception {
        assertResults(
                "plain alice list list",
                "0 0 34 closed",
                broker -> broker.on(SaslAuthenticateRequest.class).answer(request -> SUCCESS));
        assertResults("unknown wrong list", "0 0 closed", AuthenticationRulesTest::acceptEverything);
    }

    @Test
    void aRuleDoesNotExtendASession() throws Exception {
        try (KafkaServer server =
                SaslScript.start(KafkaServer.builder().sasl(USERS).sessionLifetime(Duration.ofMillis(1)))) {
            server.on(SaslHandshakeRequest.class).onCall(2).answer(request -> ACCEPTED);
            server.on(SaslAuthenticateRequest.class).onCall(2).answer(request -> SUCCESS);
            assertEquals("0 0 0 0 closed", SaslScript.run(server.address(), "plain alice 5ms plain alice list"));
        }
    }

    @Test
    void apiVersionsMayBeRetriedAfterAnInjectedError() throws Exception {
        assertResults(
                "versions versions plain alice list",
                "35 0 0 0 0",
                broker -> broker.on(ApiVersionsRequest.class).onCall(1).fail(KafkaError.UNSUPPORTED_VERSION));
    }

    @Test
    void aLifetimeFromARuleAllowsReauthentication() throws Exception {
        assertResults(
                "plain alice plain alice list",
                "0 0 0 0 0",
                broker -> broker.on(SaslAuthenticateRequest.class)
                        .change((request, response) -> new SaslAuthenticateResponseBuilder()
                                .sessionLifetimeMs(5000)
                                .build()));
    }

    @Test
    void withoutSaslRulesAloneDecide() throws Exception {
        try (KafkaServer server = SaslScript.start(KafkaServer.builder())) {
            acceptEverything(server);
            server.on(SaslAuthenticateRequest.class).onCall(1).answer(request -> FAILURE);
            assertEquals("0 58 0 0", SaslScript.run(server.address(), "unknown wrong wrong list"));
        }
    }

    @Test
    void aFailureClosesWithoutAFurtherRequestAndIsLoggedOnce() throws Exception {
        try (CapturedLog log = new CapturedLog();
                KafkaServer server = KafkaServer.builder().sasl(USERS).start()) {
            server.on(SaslHandshakeRequest.class).onCall(1).fail(KafkaError.ILLEGAL_SASL_STATE);
            for (int i = 0; i < 2; i++) {
                try (RawClient client = new RawClient(server.address())) {
                    client.add(1, new SaslHandshakeRequest("client\ntext")).send();
                    assertEquals(List.of(1), client.readUntilClosed());
                    assertEquals(
                            1, log.await(":" + client.socket().getLocalPort()).size());
                }
            }
            assertEquals(List.of(), log.containing("client\ntext"));
        }
    }

    private static void acceptEverything(ScriptedBroker broker) {
        broker.on(SaslHandshakeRequest.class).answer(request -> ACCEPTED);
        broker.on(SaslAuthenticateRequest.class).answer(request -> SUCCESS);
    }

    private static void assertResults(String script, String expected, Consumer<ScriptedBroker> rules) throws Exception {
        try (KafkaServer server = SaslScript.start(KafkaServer.builder().sasl(USERS));
                MockBroker mock = MockBroker.builder().sasl(USERS).start()) {
            for (ScriptedBroker broker : List.of(server, mock)) {
                rules.accept(broker);
                assertEquals(
                        expected,
                        SaslScript.run(broker.address(), script),
                        broker.getClass().getSimpleName());
            }
        }
    }
}
