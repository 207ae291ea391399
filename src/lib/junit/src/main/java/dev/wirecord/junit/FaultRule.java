package dev.wirecord.junit;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.net.rule.Rule;
import dev.wirecord.net.rule.Rules;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Injects a fault into a mock as a rule, and prints that rule as Java source. Thread-safe. */
final class FaultRule {

    private final Fault fault;
    private final Duration outage;

    /** The action as source; null until the fault fires. */
    private volatile @Nullable String firedAction;

    FaultRule(Fault fault, Duration outage) {
        this.fault = fault;
        this.outage = outage;
    }

    boolean hasFired() {
        return firedAction != null;
    }

    void install(SweptMock mock) {
        Rules faults = mock.probe().faults();
        Rule<?, ?> rule = faults.on(fault.selector().type(), Object.class)
                .where(fault.selector()::matches)
                .onCall(fault.call());
        if (fault.kind().isOutage()) {
            rule.during(outage);
        }
        // Clients of a shared mock are running, and must not get between the two actions of the rule.
        synchronized (faults) {
            switch (fault.kind()) {
                case LEADER_MOVE -> rule.runBefore(request -> moveLeader(mock, request));
                case FENCED_MEMBER -> rule.runBefore(request -> fence(mock, request));
                default -> {
                    String action = addFailure(rule);
                    rule.runBefore(request -> fire(mock, action));
                }
            }
        }
    }

    private void fire(SweptMock mock, String action) {
        firedAction = action;
        mock.activity().onFault(fault.selector().type());
    }

    /** Adds the action that fails a request, and returns it as source. */
    private String addFailure(Rule<?, ?> rule) {
        Optional<KafkaError> error = fault.selector().error(fault.kind());
        if (error.isEmpty()) {
            Moment moment = fault.kind() == FaultKind.OUTAGE ? Moment.BEFORE_HANDLING : Moment.AFTER_HANDLING;
            rule.disconnect(moment);
            return "disconnect(Moment." + moment.name() + ")";
        }
        if (fault.kind().isErrorAfterHandling()) {
            rule.failAfterHandling(error.get());
            return "failAfterHandling(KafkaError." + error.get().name() + ")";
        }
        rule.fail(error.get());
        return "fail(KafkaError." + error.get().name() + ")";
    }

    private void moveLeader(SweptMock mock, Object request) {
        LeaderMove.of(request, mock.probe()).ifPresent(move -> {
            try {
                mock.kafka().topic(move.topic()).moveLeader(move.partition(), move.leader());
                // Topic names have no characters that need escaping.
                fire(
                        mock,
                        "runBefore(request -> kafka.topic(\"" + move.topic() + "\").moveLeader(" + move.partition()
                                + ", " + move.leader() + "))");
            } catch (IllegalArgumentException ignored) {
                // The topic was deleted or reassigned meanwhile, so the fault does not fire.
            }
        });
    }

    private void fence(SweptMock mock, Object request) {
        GroupMember.of(request).ifPresent(member -> {
            try {
                mock.kafka().group(member.groupId()).expel(member.memberId());
                fire(mock, "runBefore(request -> kafka.group(request.groupId()).expel(request.memberId()))");
            } catch (IllegalArgumentException ignored) {
                // The member has already left the group, so the fault does not fire.
            }
        });
    }

    /** Returns the statement that injects the fault into a mock named {@code kafka}, once the fault has fired. */
    String source() {
        String next = "\n        .";
        return fault.selector().source()
                + next + "onCall(" + fault.call() + ")"
                + (fault.kind().isOutage() ? next + "during(Duration.ofMillis(" + outage.toMillis() + "))" : "")
                + next + firedAction + ";";
    }
}
