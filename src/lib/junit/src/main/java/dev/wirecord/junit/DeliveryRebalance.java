package dev.wirecord.junit;

import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.net.rule.Rules;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fences a member as soon as it gets its first record, and withholds all others until it has rejoined. A test that waits for its
 * last record therefore sees the redelivery of the first, whenever and however the consumer commits.
 */
final class DeliveryRebalance implements Injection {

    /** Twice the default heartbeat interval of the consumer protocol. A member that has not noticed by then gets records again. */
    private static final Duration MAX_HOLD = Duration.ofSeconds(10);

    /** Keeps a consumer whose records are withheld from fetching in a busy loop. */
    private static final Duration FETCH_DELAY = Duration.ofMillis(50);

    private record Fenced(GroupDelivery delivery, String clientId, long nanos) {}

    private final Fault fault;
    private final FirstDeliveries deliveries;
    private volatile @Nullable Fenced fenced;
    private volatile boolean isReleased;
    private volatile boolean hasHitOtherTopic;

    DeliveryRebalance(Fault fault) {
        this.fault = fault;
        this.deliveries = new FirstDeliveries(fault);
    }

    @Override
    public void install(SweptMock mock) {
        Rules faults = mock.probe().faults();
        for (Class<?> api : List.of(FetchRequest.class, ShareFetchRequest.class)) {
            faults.on(api, Object.class)
                    .changeWithContext((request, response, context) -> change(mock, response, context.clientId()));
        }
        // A share group needs no hold: the records of a fenced member are released at once, and delivered first.
        synchronized (faults) {
            faults.on(FetchRequest.class, Object.class)
                    .whereWithContext((request, context) -> isHeld(mock, context.clientId()))
                    .delay(FETCH_DELAY)
                    .change((request, response) -> withhold(mock, response));
        }
    }

    private synchronized Object change(SweptMock mock, Object response, String clientId) {
        if (response instanceof FetchResponse && isHeld(mock, clientId)) {
            return withhold(mock, response);
        }
        FirstDeliveries.Hit hit = deliveries.find(mock, response, clientId).orElse(null);
        if (hit == null) {
            return response;
        }
        Delivery delivery = hit.delivery();
        if (response instanceof FetchResponse) {
            // A group in production has committed before. Otherwise auto.offset.reset=latest would skip the records.
            mock.probe().commitIfAbsent(hit.group().groupId(), delivery.partition(), delivery.start());
        }
        return fence(mock, hit.group(), clientId, delivery)
                ? FirstRecord.keep(response, delivery.partition()::equals, mock.probe())
                : response;
    }

    private boolean fence(SweptMock mock, GroupDelivery group, String clientId, Delivery delivery) {
        mock.strict().orElseThrow().consumption().onFence(clientId, group.groupId());
        try {
            mock.kafka().group(group.groupId()).expel(clientId);
        } catch (IllegalArgumentException e) {
            // The member has just left the group.
            return false;
        }
        hasHitOtherTopic = fault.isMissedBy(List.of(delivery.partition()), mock.kafka());
        fenced = new Fenced(group, clientId, System.nanoTime());
        mock.activity().onFault(FetchRequest.class);
        return true;
    }

    private boolean isHeld(SweptMock mock, String clientId) {
        Fenced member = fenced;
        if (member == null || isReleased || !member.clientId().equals(clientId)) {
            return false;
        }
        boolean hasRejoined = mock.probe().groups().stream()
                .anyMatch(group -> group.id().equals(member.delivery().groupId())
                        && group.assignments().containsKey(clientId));
        if (hasRejoined || System.nanoTime() - member.nanos() > MAX_HOLD.toNanos()) {
            isReleased = true;
        }
        return !isReleased;
    }

    private static Object withhold(SweptMock mock, Object response) {
        mock.activity().onFault(FetchRequest.class);
        return FirstRecord.keep(response, partition -> false, mock.probe());
    }

    @Override
    public boolean hasFired() {
        return fenced != null;
    }

    @Override
    public boolean hasHitOtherTopic() {
        return hasHitOtherTopic;
    }

    @Override
    public Set<String> hitClients() {
        Fenced member = fenced;
        return member == null ? Set.of() : Set.of(member.clientId());
    }

    @Override
    public String reproduction() {
        GroupDelivery delivery = Objects.requireNonNull(fenced).delivery();
        return "A member of group \"" + delivery.groupId() + "\" was fenced after its first record of topic \""
                + delivery.topic() + "\", so the group got that record again. To reproduce, rerun this invocation.";
    }
}
