package dev.wirecord.junit;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.junit.LeaderMoves.Candidates;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.MockBrokerBuilder;
import dev.wirecord.net.MockTopic;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.net.rule.Rule;
import dev.wirecord.net.rule.Rules;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Injects a fault into one mock as a rule, and prints that rule as Java source. Thread-safe. */
final class FaultRule {

    private final Fault fault;
    private final Duration outage;
    private final LeaderMoves leaderMoves = new LeaderMoves();
    private volatile @Nullable String ruleDescription;
    private volatile @Nullable Rules rules;

    /** The action as source; null until the fault fires. */
    private volatile @Nullable String firedAction;

    FaultRule(Fault fault, Duration outage) {
        this.fault = fault;
        this.outage = outage;
    }

    String name() {
        return fault.name();
    }

    boolean hasFired() {
        return firedAction != null;
    }

    /** Starts a mock with the fault. As the oldest rule it stands in for the broker, and the test's own rules come first. */
    MockBroker start(MockBrokerBuilder builder) {
        if (fault.kind() == FaultKind.LEADER_MOVE) {
            builder.filter(leaderMoves.filter());
        }
        MockBroker kafka = builder.start();
        Rule<?, ?> rule = kafka.on(fault.selector().type(), Object.class)
                .where(fault.selector()::matches)
                .onCall(fault.call());
        if (fault.kind().isOutage()) {
            rule.during(outage);
        }
        switch (fault.kind()) {
            case LEADER_MOVE -> rule.runBefore(request -> moveLeader(kafka, request));
            case FENCED_MEMBER -> rule.runBefore(request -> fence(kafka, request));
            case LOST_RESPONSE, RESPONSE_OUTAGE, OUTAGE, ERROR, ERROR_AFTER_HANDLING -> {
                String action = addFailure(rule);
                rule.runBefore(request -> firedAction = action);
            }
        }
        // The text after the last comma is the number of requests so far.
        ruleDescription = rule.toString().replaceFirst("[^,]*$", "");
        rules = kafka.rules();
        return kafka;
    }

    /** Adds the action that fails a request, and returns it as source. */
    private String addFailure(Rule<?, ?> rule) {
        Optional<KafkaError> error = fault.selector().error(fault.kind());
        if (error.isEmpty()) {
            Moment moment = fault.kind() == FaultKind.OUTAGE ? Moment.BEFORE_HANDLING : Moment.AFTER_HANDLING;
            rule.disconnect(moment);
            return "disconnect(Moment." + moment.name() + ")";
        }
        if (fault.kind() == FaultKind.ERROR_AFTER_HANDLING) {
            rule.failAfterHandling(error.get());
            return "failAfterHandling(KafkaError." + error.get().name() + ")";
        }
        rule.fail(error.get());
        return "fail(KafkaError." + error.get().name() + ")";
    }

    private void moveLeader(MockBroker kafka, Object request) {
        leaderMoves.find(request).ifPresent(candidates -> {
            MockTopic topic = kafka.topic(candidates.topic());
            ifPartitionExists(() -> moveLeader(topic, candidates, topic.leader(candidates.partition())));
        });
    }

    private void moveLeader(MockTopic topic, Candidates candidates, int oldLeader) {
        int partition = candidates.partition();
        int leader = candidates.replicas().stream()
                .filter(replica -> replica != oldLeader)
                .findFirst()
                .orElse(oldLeader);
        topic.moveLeader(partition, leader);
        // Topic names have no characters that need escaping.
        firedAction = leader == oldLeader
                ? null
                : "runBefore(request -> kafka.topic(\"" + topic.name() + "\").moveLeader(" + partition + ", " + leader
                        + "))";
        // The test may have stopped that broker since the last Metadata response. No cluster would elect it.
        leaderMoves.onUpdate(
                candidates,
                current -> ifPartitionExists(() -> {
                    if (topic.leader(partition) == leader && !current.replicas().contains(leader)) {
                        moveLeader(topic, current, oldLeader);
                    }
                }));
    }

    private static void ifPartitionExists(Runnable move) {
        try {
            move.run();
        } catch (IllegalArgumentException ignored) {
            // The topic was deleted or reassigned meanwhile, so its leader does not move.
        }
    }

    private void fence(MockBroker kafka, Object request) {
        GroupMember.of(request).ifPresent(member -> {
            try {
                kafka.group(member.groupId()).expel(member.memberId());
                firedAction = "runBefore(request -> kafka.group(request.groupId()).expel(request.memberId()))";
            } catch (IllegalArgumentException ignored) {
                // The member has already left the group, so the fault does not fire.
            }
        });
    }

    /** Returns whether a failure comes from {@code verify()} and names this rule, which the test knows nothing about. */
    boolean isReportedAsUnapplied(Throwable failure) {
        String description = ruleDescription;
        StackTraceElement[] stack = failure.getStackTrace();
        return description != null
                && failure instanceof AssertionError
                && failure.getCause() == null
                && stack.length > 0
                && stack[0].getClassName().equals(Rules.class.getName())
                && String.valueOf(failure.getMessage()).contains(description)
                // One of the test's own rules can have the same description.
                && (!hasFired() || haveAllRulesApplied());
    }

    private boolean haveAllRulesApplied() {
        try {
            Objects.requireNonNull(rules).verify();
            return true;
        } catch (AssertionError e) {
            return false;
        }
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
