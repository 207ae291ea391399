package dev.wirecord.net.mock.admin;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.AlterClientQuotasRequest;
import dev.wirecord.kafka.AlterClientQuotasResponse;
import dev.wirecord.kafka.AlterClientQuotasResponseBuilder;
import dev.wirecord.kafka.AlterClientQuotasResponse_EntityDataBuilder;
import dev.wirecord.kafka.AlterClientQuotasResponse_EntryDataBuilder;
import dev.wirecord.kafka.DescribeClientQuotasRequest;
import dev.wirecord.kafka.DescribeClientQuotasRequest.ComponentData;
import dev.wirecord.kafka.DescribeClientQuotasResponse;
import dev.wirecord.kafka.DescribeClientQuotasResponseBuilder;
import dev.wirecord.kafka.DescribeClientQuotasResponse_EntityDataBuilder;
import dev.wirecord.kafka.DescribeClientQuotasResponse_EntryDataBuilder;
import dev.wirecord.kafka.DescribeClientQuotasResponse_ValueDataBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Duplicates;
import dev.wirecord.net.mock.MockRequestContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Stores client quotas (KIP-546), without enforcing them. */
public final class Quotas implements ApiHandler {

    /** The match types of a DescribeClientQuotas filter. */
    private static final byte EXACT = 0;

    private static final byte DEFAULT = 1;
    private static final byte ANY = 2;

    private static final String ADDRESS = "ip";
    private static final Set<String> USERS = Set.of("user", "client-id");

    /** The maximum value of each user and client quota. A quota with a finite maximum must be an integer. */
    private static final Map<String, Double> OF_USERS = Map.of(
            "producer_byte_rate",
            (double) Long.MAX_VALUE,
            "consumer_byte_rate",
            (double) Long.MAX_VALUE,
            "request_percentage",
            Double.POSITIVE_INFINITY,
            "controller_mutation_rate",
            Double.POSITIVE_INFINITY);

    /** The maximum value of each IP quota. */
    private static final Map<String, Double> OF_ADDRESSES =
            Map.of("connection_creation_rate", (double) Integer.MAX_VALUE);

    /** An IP address or host name, which brokers also resolve. */
    private static final Pattern MACHINE = Pattern.compile("[\\w.:-]+");

    /** The quotas by entity. An entity maps entity types to names; a default entity has no name. */
    private final Map<Map<String, Optional<String>>, Map<String, Double>> quotas = new LinkedHashMap<>();

    /** Creates an empty quota store. */
    public Quotas() {}

    @Override
    public void serve(Apis apis) {
        apis.register(DescribeClientQuotasRequest.class, this::describe)
                .register(AlterClientQuotasRequest.class, this::alter);
    }

    @Override
    public void reset() {
        quotas.clear();
    }

    private static void validate(DescribeClientQuotasRequest request) {
        Set<String> types = new HashSet<>();
        for (ComponentData component : request.components()) {
            if (component.matchType() < EXACT
                    || component.matchType() > ANY
                    || (component.matchType() == EXACT) != (component.match() != null)) {
                throw new ApiErrorException(
                        KafkaError.INVALID_REQUEST,
                        "match type must be 0 with a name, or 1 or 2 without one, but was " + component.matchType());
            }
            if (!USERS.contains(component.entityType())
                    && !component.entityType().equals(ADDRESS)) {
                throw new ApiErrorException(
                        KafkaError.UNSUPPORTED_VERSION, "unsupported quota entity type " + component.entityType());
            }
            if (!types.add(component.entityType())) {
                throw new ApiErrorException(
                        KafkaError.INVALID_REQUEST, "duplicate entity type in the filter: " + component.entityType());
            }
        }
        if (types.contains(ADDRESS) && types.size() > 1) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REQUEST, "the entity type ip cannot be combined with user or client-id");
        }
    }

    private DescribeClientQuotasResponse describe(DescribeClientQuotasRequest request, MockRequestContext context) {
        try {
            validate(request);
        } catch (ApiErrorException e) {
            return new DescribeClientQuotasResponseBuilder()
                    .errorCode(e.error().code())
                    .errorMessage(e.getMessage())
                    .entries(null)
                    .build();
        }
        return new DescribeClientQuotasResponseBuilder()
                .entries(quotas.entrySet().stream()
                        .filter(quota -> matches(request, quota.getKey()))
                        .map(quota -> new DescribeClientQuotasResponse_EntryDataBuilder()
                                .entity(quota.getKey().entrySet().stream()
                                        .map(part -> new DescribeClientQuotasResponse_EntityDataBuilder()
                                                .entityType(part.getKey())
                                                .entityName(part.getValue().orElse(null))
                                                .build())
                                        .toList())
                                .values(quota.getValue().entrySet().stream()
                                        .map(value -> new DescribeClientQuotasResponse_ValueDataBuilder()
                                                .key(value.getKey())
                                                .value(value.getValue())
                                                .build())
                                        .toList())
                                .build())
                        .toList())
                .build();
    }

    private static boolean matches(DescribeClientQuotasRequest request, Map<String, Optional<String>> entity) {
        return (!request.strict() || entity.size() == request.components().size())
                && request.components().stream().allMatch(component -> matches(component, entity));
    }

    private static boolean matches(ComponentData component, Map<String, Optional<String>> entity) {
        Optional<String> name = entity.get(component.entityType());
        if (name == null) {
            return false;
        }
        return switch (component.matchType()) {
            case EXACT -> name.equals(Optional.ofNullable(component.match()));
            case DEFAULT -> name.isEmpty();
            default -> true;
        };
    }

    private AlterClientQuotasResponse alter(AlterClientQuotasRequest request, MockRequestContext context) {
        var duplicates = Duplicates.keys(request.entries(), Quotas::entity);
        return new AlterClientQuotasResponseBuilder()
                .entries(Duplicates.keepLast(request.entries(), Quotas::entity).stream()
                        .map(entry -> {
                            AlterClientQuotasResponse_EntryDataBuilder result =
                                    new AlterClientQuotasResponse_EntryDataBuilder()
                                            .errorMessage(null)
                                            .entity(
                                                    Duplicates.keepLast(entry.entity(), part -> part.entityType())
                                                            .stream()
                                                            .map(part ->
                                                                    new AlterClientQuotasResponse_EntityDataBuilder()
                                                                            .entityType(part.entityType())
                                                                            .entityName(part.entityName())
                                                                            .build())
                                                            .toList());
                            try {
                                if (duplicates.contains(entity(entry))) {
                                    throw new ApiErrorException(
                                            KafkaError.INVALID_REQUEST, "duplicate entity in the request");
                                }
                                alter(entry, request.validateOnly());
                            } catch (ApiErrorException e) {
                                result.errorCode(e.error().code()).errorMessage(e.getMessage());
                            }
                            return result.build();
                        })
                        .toList())
                .build();
    }

    private static Map<String, Optional<String>> entity(AlterClientQuotasRequest.EntryData entry) {
        Map<String, Optional<String>> entity = new TreeMap<>();
        entry.entity().forEach(part -> entity.put(part.entityType(), Optional.ofNullable(part.entityName())));
        return entity;
    }

    private void alter(AlterClientQuotasRequest.EntryData entry, boolean isTrial) {
        Map<String, Optional<String>> entity = entity(entry);
        Map<String, Double> greatest = greatestValues(entity);
        Map<String, Double> before = quotas.getOrDefault(entity, Map.of());
        Map<String, Double> values = new HashMap<>(before);
        Set<String> changed = new HashSet<>();
        for (AlterClientQuotasRequest.OpData change : entry.ops()) {
            if (!changed.add(change.key())) {
                throw new ApiErrorException(KafkaError.INVALID_REQUEST, "duplicate quota key " + change.key());
            }
            if (change.remove()) {
                values.remove(change.key());
            } else {
                values.put(change.key(), checked(change, greatest.get(change.key())));
            }
        }
        if (!isTrial) {
            quotas.put(entity, inKafkasOrder(before, values));
            quotas.values().removeIf(Map::isEmpty);
        }
    }

    /**
     * Orders the quotas of an entity as DescribeClientQuotas does, because test suites of clients compare them as a list. Kafka's
     * order is that of a hash table that is sized for the previous quotas and filled with those first.
     */
    private static Map<String, Double> inKafkasOrder(Map<String, Double> before, Map<String, Double> after) {
        Map<String, Double> ordered = new HashMap<>(before.size());
        before.keySet().stream().filter(after::containsKey).forEach(key -> ordered.put(key, after.get(key)));
        // Not putAll, which would resize the table first.
        after.forEach(ordered::put);
        return ordered;
    }

    /** Returns the quota keys that are valid for an entity, with their maximum values. */
    private static Map<String, Double> greatestValues(Map<String, Optional<String>> entity) {
        boolean isNamed = !entity.isEmpty() && !entity.containsValue(Optional.of(""));
        if (isNamed && USERS.containsAll(entity.keySet())) {
            return OF_USERS;
        }
        if (isNamed && entity.keySet().equals(Set.of(ADDRESS))) {
            for (Optional<String> machine : entity.values()) {
                if (machine.isPresent() && !MACHINE.matcher(machine.get()).matches()) {
                    throw new ApiErrorException(
                            KafkaError.INVALID_REQUEST,
                            "ip must be an IP address or host name, but was \"" + machine.get() + "\"");
                }
            }
            return OF_ADDRESSES;
        }
        throw new ApiErrorException(KafkaError.INVALID_REQUEST, "unsupported quota entity types " + entity.keySet());
    }

    private static double checked(AlterClientQuotasRequest.OpData change, @Nullable Double greatest) {
        if (greatest == null) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REQUEST, "unknown quota key \"" + change.key() + "\" for this entity type");
        }
        double value = change.value();
        boolean isWhole = !greatest.isInfinite();
        if (!(value > 0 && value <= greatest) || (isWhole && value != Math.rint(value))) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REQUEST,
                    change.key() + " must be a positive "
                            + (isWhole ? "integer of at most " + greatest.longValue() : "number") + ", but was "
                            + value);
        }
        return value;
    }
}
