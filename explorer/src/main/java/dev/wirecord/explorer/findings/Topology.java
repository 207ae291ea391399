package dev.wirecord.explorer.findings;

import static java.util.Objects.requireNonNull;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.findings.Results.Resource;
import dev.wirecord.explorer.findings.Results.Result;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.inspect.NameText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Maps captured addresses to advertised brokers. Host names, NAT and proxies hide that link, so it is also inferred: an address that
 * serves a partition or a group belongs to its leader or coordinator.
 */
final class Topology {

    private static final int MAX_ADDRESSES = 2_000;
    private static final int MAX_RESOURCES = 20_000;

    /** Limits the work for an address that cannot be identified; each lookup renews it. */
    private static final int MAX_ATTEMPTS = 1_000;

    private final UnaryOperator<String> topicNames;
    private final LruMap<String, Endpoint> advertised = new LruMap<>(MAX_ADDRESSES);
    private final LruMap<String, Endpoint> inferred = new LruMap<>(MAX_ADDRESSES);
    private final LruMap<Resource, Endpoint> owners = new LruMap<>(MAX_RESOURCES);
    private int attempts;
    private int clusterSize;

    Topology(UnaryOperator<String> topicNames) {
        this.topicNames = topicNames;
    }

    /** Adds a Metadata response, and returns its brokers with the topics that each leads. */
    Map<Endpoint, Set<String>> addMetadata(FieldValues response) {
        Map<Integer, Endpoint> nodes = new HashMap<>();
        Map<Endpoint, Set<String>> topics = new LinkedHashMap<>();
        for (FieldValues broker : Fields.structs(response, "Brokers")) {
            Endpoint endpoint = advertise(broker);
            if (endpoint != null) {
                nodes.put(endpoint.nodeId(), endpoint);
                topics.put(endpoint, new LinkedHashSet<>());
            }
        }
        clusterSize = Math.max(clusterSize, nodes.size());
        for (FieldValues topic : Fields.structs(response, "Topics")) {
            String name = NameText.abbreviate(Fields.string(topic, "Name"));
            for (FieldValues partition : Fields.structs(topic, "Partitions")) {
                Endpoint leader = nodes.get((int) Fields.number(partition, "LeaderId", -1));
                if (leader != null) {
                    owners.put(new Resource("", name, Fields.partition(partition)), leader);
                    requireNonNull(topics.get(leader)).add(name);
                }
            }
        }
        return topics;
    }

    /** Adds a FindCoordinator exchange, and returns its coordinators with their groups; a transaction coordinator has none. */
    Map<Endpoint, Set<String>> addCoordinators(DecodedExchange exchange) {
        List<FieldValues> batch = Fields.structs(exchange.response(), "Coordinators");
        Map<Endpoint, Set<String>> groups = new LinkedHashMap<>();
        for (FieldValues coordinator : batch.isEmpty() ? List.of(exchange.response()) : batch) {
            Endpoint endpoint = advertise(coordinator);
            if (endpoint != null) {
                Set<String> names = groups.computeIfAbsent(endpoint, any -> new LinkedHashSet<>());
                if (Fields.number(exchange.request(), "KeyType", 0) == 0) {
                    String group = NameText.abbreviate(
                            Fields.string(batch.isEmpty() ? exchange.request() : coordinator, "Key"));
                    owners.put(new Resource(group, "", -1), endpoint);
                    names.add(group);
                }
            }
        }
        return groups;
    }

    private @Nullable Endpoint advertise(FieldValues broker) {
        Endpoint endpoint = Endpoint.in(broker);
        if (endpoint != null) {
            advertised.put(endpoint.key(), endpoint);
            attempts = MAX_ATTEMPTS;
        }
        return endpoint;
    }

    /** Identifies the address of a request that only a leader or coordinator serves. */
    void infer(String address, Role role, DecodedExchange exchange) {
        if (attempts == 0 || address.isEmpty() || at(address) != null) {
            return;
        }
        attempts--;
        // A consumer with a rack may fetch from a follower.
        if (exchange.details().apiKey() == ApiKeys.FETCH
                && !Fields.string(exchange.request(), "RackId").isEmpty()) {
            return;
        }
        // Only the coordinators of groups are tracked, and a request to another coordinator can name a group too.
        if (role == Role.COORDINATOR
                && !Role.isGroupCoordinatorApi(exchange.details().apiKey())) {
            return;
        }
        for (Result result : Results.of(exchange, topicNames)) {
            Resource resource = result.resource();
            Endpoint owner = owners.get(
                    role == Role.LEADER
                            ? new Resource("", resource.topic(), resource.partition())
                            : new Resource(resource.group(), "", -1));
            if (owner != null && exchange.details().errors().isEmpty()) {
                inferred.put(address, owner);
                return;
            }
        }
    }

    /** Returns the broker at an address in the form of {@link Endpoint#keyOf}; null if unknown. */
    @Nullable Endpoint at(String address) {
        Endpoint endpoint = advertised.get(address);
        return endpoint == null ? inferred.get(address) : endpoint;
    }

    /** Returns the brokers with a host name that may resolve to an address: they have its port, and no other address is theirs. */
    List<Endpoint> candidates(String address) {
        Set<Endpoint> identified = new HashSet<>(inferred.values());
        return advertised.values().stream()
                .filter(endpoint -> address.endsWith(":" + endpoint.port())
                        && endpoint.isHostName()
                        && !identified.contains(endpoint))
                .toList();
    }

    boolean hasOneBroker() {
        return clusterSize == 1;
    }
}
