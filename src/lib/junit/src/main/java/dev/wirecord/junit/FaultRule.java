package dev.wirecord.junit;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.net.rule.Rule;
import dev.wirecord.net.rule.Rules;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Injects a fault into a mock as a rule, and prints that rule as Java source. Thread-safe. */
final class FaultRule implements Injection {

    private static final String NEXT = "\n        .";

    private final Fault fault;
    private final Duration outage;

    /** The action as source; null until the fault fires. */
    private volatile @Nullable String firedAction;

    private volatile boolean hasHitOtherTopic;
    private volatile boolean isShared;

    /** The requests of the test's own clients before the fault, which the printed rule counts and the installed one does not. */
    private final AtomicInteger skipped = new AtomicInteger();

    private final AtomicInteger counted = new AtomicInteger();
    private final Set<String> hitClients = ConcurrentHashMap.newKeySet();
    private volatile long firstHitNanos;

    FaultRule(Fault fault, Duration outage) {
        this.fault = fault;
        this.outage = outage;
    }

    @Override
    public boolean hasFired() {
        return firedAction != null;
    }

    @Override
    public boolean hasHitOtherTopic() {
        return hasHitOtherTopic;
    }

    @Override
    public Set<String> hitClients() {
        return hitClients;
    }

    @Override
    public void install(SweptMock mock) {
        isShared = mock.isShared();
        Rules faults = mock.probe().faults();
        Rule<?, Object> rule = faults.on(fault.selector().type(), Object.class)
                .where(fault.selector()::matches)
                .whereWithContext(
                        (request, context) -> count(context.clientId(), mock.isTestClient(context.clientId())))
                .onCall(fault.call());
        if (fault.kind().isOutage()) {
            rule.during(outage);
        }
        // Clients of a shared mock are running, and must not get between the two actions of the rule.
        synchronized (faults) {
            switch (fault.kind()) {
                case LEADER_MOVE -> rule.runBefore(request -> moveLeader(mock, request, ""));
                case UNREPLICATED_WRITE ->
                    rule.runBefore(request -> moveLeader(mock, request, NEXT + "fail(KafkaError.NONE)"))
                            .answer(request -> UnreplicatedWrite.acknowledge((ProduceRequest) request, mock.probe()));
                case FENCED_MEMBER -> rule.runBefore(request -> fence(mock, request));
                default -> {
                    String action = addFailure(rule);
                    rule.runBefore(request -> fire(mock, request, action));
                }
            }
        }
    }

    private boolean count(String clientId, boolean isTestClient) {
        if (counted.get() < fault.call()) {
            (isTestClient ? skipped : counted).incrementAndGet();
            if (!isTestClient && counted.get() == fault.call()) {
                firstHitNanos = System.nanoTime();
                hitClients.add(clientId);
            }
        } else if (!isTestClient
                && fault.kind().isOutage()
                && Duration.ofNanos(System.nanoTime() - firstHitNanos).compareTo(outage) < 0) {
            hitClients.add(clientId);
        }
        return !isTestClient;
    }

    private void fire(SweptMock mock, Object request, String action) {
        if (!hasFired()) {
            hasHitOtherTopic = fault.isMissedBy(Partitions.in(request, mock.probe()), mock.kafka());
        }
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

    private void moveLeader(SweptMock mock, Object request, String nextAction) {
        LeaderMove.of(request, mock.probe()).ifPresent(move -> {
            try {
                mock.kafka().topic(move.topic()).moveLeader(move.partition(), move.leader());
                // Topic names have no characters that need escaping.
                fire(
                        mock,
                        request,
                        "runBefore(request -> kafka.topic(\"" + move.topic() + "\").moveLeader(" + move.partition()
                                + ", " + move.leader() + "))" + nextAction);
            } catch (IllegalArgumentException ignored) {
                // The topic was deleted or reassigned meanwhile, so the fault does not fire.
            }
        });
    }

    private void fence(SweptMock mock, Object request) {
        GroupMember.of(request).ifPresent(member -> {
            try {
                mock.kafka().group(member.groupId()).expel(member.memberId());
                fire(mock, request, "runBefore(request -> kafka.group(request.groupId()).expel(request.memberId()))");
            } catch (IllegalArgumentException ignored) {
                // The member has already left the group, so the fault does not fire.
            }
        });
    }

    @Override
    public String reproduction() {
        String when =
                isShared ? "at the start of the test, once the application has warmed up" : "before any client starts";
        return "To reproduce, add this rule " + when + ":\n"
                + fault.selector().source()
                + NEXT + "onCall(" + (fault.call() + skipped.get()) + ")"
                + (fault.kind().isOutage() ? NEXT + "during(Duration.ofMillis(" + outage.toMillis() + "))" : "")
                + NEXT + firedAction + ";";
    }
}
