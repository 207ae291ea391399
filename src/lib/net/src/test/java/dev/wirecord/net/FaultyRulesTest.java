package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.LeaveGroupRequest;
import dev.wirecord.kafka.LeaveGroupRequestBuilder;
import dev.wirecord.kafka.LeaveGroupResponse;
import dev.wirecord.kafka.LeaveGroupResponseBuilder;
import dev.wirecord.kafka.LeaveGroupResponse_MemberResponseBuilder;
import dev.wirecord.net.rule.Rule;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Rules have mistakes, too: the client is told of an error, and the connection goes on. */
class FaultyRulesTest {

    private static final LeaveGroupRequest REQUEST =
            new LeaveGroupRequestBuilder().groupId("shop").build();
    private static final LeaveGroupResponse UNWRITABLE = new LeaveGroupResponseBuilder()
            .members(List.of(new LeaveGroupResponse_MemberResponseBuilder()
                    .memberId("x".repeat(1 << 16))
                    .build()))
            .build();

    private static final List<Consumer<Rule<LeaveGroupRequest, LeaveGroupResponse>>> FAULTY = List.of(
            rule -> rule.where(request -> fail("in a condition")).fail(KafkaError.NOT_COORDINATOR),
            rule -> rule.answer(request -> fail("in an answer")),
            rule -> rule.answer(request -> UNWRITABLE),
            rule -> rule.change((request, response) -> fail("in a change")),
            rule -> rule.change((request, response) -> UNWRITABLE));

    @Test
    void theServerTellsTheClient() {
        try (KafkaServer server = KafkaServer.start()) {
            assertTold(server, server);
        }
    }

    @Test
    void theProxyTellsTheClient() {
        try (MockBroker broker = MockBroker.builder().start();
                KafkaProxy proxy = KafkaProxy.to(broker.address())) {
            assertTold(broker, proxy);
        }
    }

    @Test
    void verifyReportsFailedAssertionsUntilReset() {
        List<Consumer<Rule<LeaveGroupRequest, LeaveGroupResponse>>> asserting = List.of(
                rule -> rule.where(request -> fail("wrong group")).delay(Duration.ZERO),
                rule -> rule.answer(request -> fail("wrong group")),
                rule -> rule.answerLater(request -> CompletableFuture.supplyAsync(() -> fail("wrong group"))),
                rule -> rule.change((request, response) -> fail("wrong group")),
                rule -> rule.changeWithContext((request, response, context) -> fail("wrong group")));
        try (MockBroker mock = MockBroker.start();
                KafkaProxy proxy = KafkaProxy.to(mock.address());
                KafkaConnection client = KafkaConnection.open(proxy.address())) {
            for (ScriptedBroker broker : List.of(mock, proxy)) {
                for (Consumer<Rule<LeaveGroupRequest, LeaveGroupResponse>> rule : asserting) {
                    rule.accept(broker.on(LeaveGroupRequest.class));
                    client.send(REQUEST).join();

                    AssertionError error = assertThrows(AssertionError.class, broker::verify);
                    assertEquals(
                            "wrong group",
                            assertInstanceOf(AssertionError.class, error.getCause())
                                    .getMessage());
                    broker.reset();
                }
                // Other exceptions are a way to inject UNKNOWN_SERVER_ERROR.
                broker.on(LeaveGroupRequest.class)
                        .times(1)
                        .answerLater(request -> CompletableFuture.failedFuture(new IllegalStateException("injected")));
                client.send(REQUEST).join();
                broker.verify();
            }
        }
    }

    private static void assertTold(ScriptedBroker broker, ScriptedBroker ruled) {
        broker.on(LeaveGroupRequest.class).answer(request -> new LeaveGroupResponseBuilder().build());
        ruled.exchanges().listen(exchange -> fail("in a listener"));
        try (KafkaConnection client = KafkaConnection.open(ruled.address())) {
            for (Consumer<Rule<LeaveGroupRequest, LeaveGroupResponse>> faulty : FAULTY) {
                faulty.accept(ruled.on(LeaveGroupRequest.class).times(1));
                assertEquals(
                        KafkaError.UNKNOWN_SERVER_ERROR.code(),
                        client.send(REQUEST).join().errorCode());
                ruled.reset();
                broker.on(LeaveGroupRequest.class).answer(request -> new LeaveGroupResponseBuilder().build());
                assertEquals(KafkaError.NONE.code(), client.send(REQUEST).join().errorCode());
            }
        }
    }
}
