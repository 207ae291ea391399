package dev.wirecord.net.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.internal.Action;
import dev.wirecord.net.internal.Decision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class RulesTest {

    private final Rules rules = new Rules();

    @Test
    void onCallCountsWhatTheConditionsAccept() {
        rules.on(HeartbeatRequest.class)
                .where(request -> request.groupId().equals("orders"))
                .onCall(3)
                .times(2)
                .disconnect(Moment.BEFORE_HANDLING);

        assertEquals(List.of(), applied("other", 5));
        assertEquals(List.of(3, 4), applied("orders", 6));
    }

    @Test
    void withoutAWindowARuleAppliesAlways() {
        rules.on(HeartbeatRequest.class).disconnect(Moment.BEFORE_HANDLING);
        assertEquals(List.of(1, 2, 3), applied("orders", 3));
    }

    @Test
    void timesAloneBeginsWithTheFirstCall() {
        rules.on(HeartbeatRequest.class).times(2).disconnect(Moment.BEFORE_HANDLING);
        assertEquals(List.of(1, 2), applied("orders", 4));
    }

    @Test
    void aPeriodStartsWithTheSelectedCall() {
        rules.on(HeartbeatRequest.class).onCall(2).during(Duration.ofDays(1)).disconnect(Moment.BEFORE_HANDLING);
        assertEquals(List.of(2, 3, 4), applied("orders", 4));
    }

    @Test
    void aPeriodEnds() throws Exception {
        rules.on(HeartbeatRequest.class).during(Duration.ofMillis(20)).disconnect(Moment.BEFORE_HANDLING);

        assertEquals(List.of(1), applied("orders", 1));
        Await.until("the end of the period", () -> applied("orders", 1).isEmpty());
        assertEquals(List.of(), applied("orders", 3));
    }

    @Test
    void timesEndsAPeriodEarly() {
        rules.on(HeartbeatRequest.class).times(2).during(Duration.ofDays(1)).disconnect(Moment.BEFORE_HANDLING);
        assertEquals(List.of(1, 2), applied("orders", 4));
    }

    @Test
    void invalidSelectorsAreRejected() {
        Rule<HeartbeatRequest, ?> rule = rules.on(HeartbeatRequest.class);

        assertEquals(
                "duration must be positive, but was PT0S",
                assertThrows(IllegalArgumentException.class, () -> rule.during(Duration.ZERO))
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> rule.forTopic(""));
        assertThrows(IllegalArgumentException.class, () -> rule.forGroup(""));
    }

    @Test
    void theNewestRuleWinsAndTheOthersCount() {
        rules.on(HeartbeatRequest.class).onCall(2).disconnect(Moment.AFTER_HANDLING);
        rules.on(HeartbeatRequest.class).onCall(1).answer(request -> new HeartbeatResponseBuilder().build());

        assertInstanceOf(Action.Answer.class, decide("orders").action());
        assertInstanceOf(Action.Disconnect.class, decide("orders").action());
        assertInstanceOf(Action.Pass.class, decide("orders").action());
    }

    @Test
    void aDelayGoesWithAnotherAction() {
        rules.on(HeartbeatRequest.class).delay(Duration.ofSeconds(2)).disconnect(Moment.INSIDE_ANSWER);

        Decision<Object, Object> decision = decide("orders");
        assertEquals(Duration.ofSeconds(2), decision.delay());
        assertInstanceOf(Action.Disconnect.class, decision.action());
    }

    @Test
    void aRuleInForceIsNotNarrowed() {
        Rule<HeartbeatRequest, ?> rule = rules.on(HeartbeatRequest.class).disconnect(Moment.BEFORE_HANDLING);
        assertThrows(IllegalStateException.class, () -> rule.onCall(2));
        assertThrows(IllegalStateException.class, () -> rule.disconnect(Moment.AFTER_HANDLING));
        assertThrows(
                IllegalArgumentException.class,
                () -> rules.on(HeartbeatRequest.class).onCall(0));
    }

    private Decision<Object, Object> decide(String group) {
        Iterator<Decision<Object, Object>> decisions =
                Decisions.of(rules, new HeartbeatRequestBuilder().groupId(group).build());
        return decisions.hasNext() ? decisions.next() : Decision.pass();
    }

    /** The calls, from 1, that a rule did something with. */
    private List<Integer> applied(String group, int calls) {
        List<Integer> applied = new ArrayList<>();
        for (int call = 1; call <= calls; call++) {
            if (!(decide(group).action() instanceof Action.Pass)) {
                applied.add(call);
            }
        }
        return applied;
    }
}
