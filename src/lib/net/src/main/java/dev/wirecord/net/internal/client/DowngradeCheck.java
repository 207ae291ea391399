package dev.wirecord.net.internal.client;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.plan.StructPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Finds the calls of a custom API that would fail after their handler has run. If a request has a value that the highest common
 * version cannot carry, it is sent in an older one, and the server cannot encode a newer response field that is not ignorable.
 * There is one instance for each API of a connection. Thread-safe.
 */
final class DowngradeCheck {

    private final Map<Integer, Optional<String>> problems = new ConcurrentHashMap<>();
    private final CodecRegistry registry;
    private final int apiKey;
    private final int highest;

    DowngradeCheck(CodecRegistry registry, int apiKey, int highestCommonVersion) {
        this.registry = registry;
        this.apiKey = apiKey;
        this.highest = highestCommonVersion;
    }

    /** Returns why a call must not be sent in a version, or empty if it may. */
    Optional<String> problem(int version) {
        return version == highest ? Optional.empty() : problems.computeIfAbsent(version, this::findProblem);
    }

    private Optional<String> findProblem(int version) {
        // For Kafka's APIs a downgrade is routine, as for a Produce request with topic names.
        if (!Catalog.isCustom(registry, apiKey)) {
            return Optional.empty();
        }
        List<String> required =
                fields(
                                registry.response(apiKey),
                                highest,
                                field -> !field.schema().isPresent(version))
                        .stream()
                        .filter(field -> !field.schema().ignorable())
                        .map(FieldPlan::path)
                        .toList();
        if (required.isEmpty()) {
            return Optional.empty();
        }
        MessageCodec<?> request = registry.request(apiKey);
        List<String> causes = new ArrayList<>();
        fields(request, version, field -> !field.schema().isPresent(highest))
                .forEach(field -> causes.add(field.path()));
        fields(request, version, this::isNoLongerNullable).forEach(field -> causes.add("null in " + field.path()));
        return Optional.of(request.name() + " was not sent. It needs version " + version + " for "
                + (causes.isEmpty() ? "one of its values" : String.join(" or ", causes))
                + ", but the response in that version cannot carry these fields, which are not ignorable: "
                + String.join(", ", required) + ". Once no server reads that request value, stop setting it."
                + " Only if clients act correctly without those fields, declare them with ignorable = true.");
    }

    private boolean isNoLongerNullable(FieldPlan field) {
        return field.isNullable()
                && field.schema().isPresent(highest)
                && !field.schema().isNullable(highest);
    }

    /** Returns the outermost fields of a version that match a condition. */
    private static List<FieldPlan> fields(MessageCodec<?> codec, int version, Predicate<FieldPlan> condition) {
        return fields(MessagePlan.of(codec, version).body(), condition);
    }

    private static List<FieldPlan> fields(StructPlan struct, Predicate<FieldPlan> condition) {
        List<FieldPlan> found = new ArrayList<>();
        for (FieldPlan field : struct.fields()) {
            StructPlan nested = field.struct();
            if (condition.test(field)) {
                found.add(field);
            } else if (nested != null) {
                found.addAll(fields(nested, condition));
            }
        }
        return found;
    }
}
