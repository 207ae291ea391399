package dev.wirecord.junit;

import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.ObservedResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds the test's own clients: those that test code creates, and that only exchange records with the application's clients. A
 * client that the test creates and passes to the application has a topic that the application's other clients do not use, or
 * there are no such clients. Thread-safe.
 */
final class ClientRoles {

    private record Role(Set<String> written, Set<String> read) {
        Role() {
            this(new HashSet<>(), new HashSet<>());
        }
    }

    private final ClientOrigins origins;
    private final boolean unknownIsApplication;
    private final MockProbe probe;
    private final Map<String, Role> byPlace = new HashMap<>();
    private final Role application = new Role();
    private boolean hasApplication;

    /**
     * Creates a tracker for one run.
     *
     * @param unknownIsApplication whether the application starts before the sweep, as a Spring context does
     */
    ClientRoles(ClientOrigins origins, boolean unknownIsApplication, MockProbe probe) {
        this.origins = origins;
        this.unknownIsApplication = unknownIsApplication;
        this.probe = probe;
    }

    /** Notes a request, and returns the listener for its response. */
    synchronized Consumer<ObservedResponse> onRequest(Object request, String clientId) {
        Role role = origins.placeInTest(clientId)
                .map(place -> byPlace.computeIfAbsent(place, any -> new Role()))
                .orElse(null);
        if (role == null && !origins.isKnown(clientId) && !unknownIsApplication) {
            return response -> {};
        }
        hasApplication |= role == null;
        Role sender = Objects.requireNonNullElse(role, application);
        if (request instanceof ProduceRequest) {
            Partitions.in(request, probe).forEach(partition -> sender.written().add(partition.topic()));
        }
        return response -> response.body().ifPresent(body -> onResponse(sender, body));
    }

    private synchronized void onResponse(Role role, Object response) {
        Delivery.in(response, probe)
                .forEach(delivery -> role.read().add(delivery.partition().topic()));
    }

    /** Returns the {@linkplain ClientOrigins#placeInTest places} at which the test's own clients are created. */
    synchronized Set<String> testClients() {
        return byPlace.keySet().stream().filter(this::isTestClient).collect(Collectors.toUnmodifiableSet());
    }

    private boolean isTestClient(String place) {
        List<Role> counterparts = new ArrayList<>(hasApplication ? List.of(application) : List.of());
        if (!ClientOrigins.isThroughFramework(place)) {
            // An application among the test classes can use a framework's factory too.
            byPlace.forEach((other, role) -> {
                if (ClientOrigins.isThroughFramework(other)) {
                    counterparts.add(role);
                }
            });
        }
        Role client = Objects.requireNonNull(byPlace.get(place));
        return !counterparts.isEmpty()
                && client.written().stream()
                        .allMatch(topic -> counterparts.stream()
                                .anyMatch(other -> other.read().contains(topic)))
                && client.read().stream()
                        .allMatch(topic -> counterparts.stream()
                                .anyMatch(other -> other.written().contains(topic)));
    }
}
