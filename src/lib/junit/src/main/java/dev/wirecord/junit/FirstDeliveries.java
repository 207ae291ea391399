package dev.wirecord.junit;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds the delivery that a fault of {@link FaultTable#DELIVERY} hits. Not thread-safe. */
final class FirstDeliveries {

    /** The first records of a topic that a member of a group gets. */
    record Hit(GroupDelivery group, Delivery delivery, String clientId) {}

    private final int call;
    private final Set<GroupDelivery> seen = new HashSet<>();

    FirstDeliveries(Fault fault) {
        this.call = fault.call();
    }

    /** Counts the deliveries of a response, and returns the fault's if it is among them. */
    Optional<Hit> find(SweptMock mock, Object response, String clientId) {
        if (seen.size() >= call || mock.isTestClient(clientId)) {
            return Optional.empty();
        }
        for (Delivery delivery : Delivery.in(response, mock.probe())) {
            Optional<GroupDelivery> group = GroupDelivery.of(clientId, delivery.partition(), mock.probe());
            if (group.isPresent() && seen.add(group.get()) && seen.size() == call) {
                return Optional.of(new Hit(group.get(), delivery, clientId));
            }
        }
        return Optional.empty();
    }
}
