package dev.wirecord.net.internal.client;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.limits.SafeLogger;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.plan.StructPlan;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Warns if a call of a custom API loses response fields through a downgrade: its request has a value that the highest
 * common version cannot carry, so it is sent in an older one. There is one instance for each API of a connection.
 * Thread-safe.
 */
final class DowngradeWarning {

    /** Static, because a program may open any number of connections. */
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private final Set<Integer> checkedVersions = ConcurrentHashMap.newKeySet();
    private final CodecRegistry registry;
    private final int apiKey;
    private final int highest;

    DowngradeWarning(CodecRegistry registry, int apiKey, int highestCommonVersion) {
        this.registry = registry;
        this.apiKey = apiKey;
        this.highest = highestCommonVersion;
    }

    /** Logs the warning if it applies to a call in this version, unless it has been logged before. */
    void check(int version) {
        // For Kafka's APIs a downgrade is routine, as for a Produce request with topic names.
        if (version != highest && checkedVersions.add(version) && Catalog.isCustom(registry, apiKey)) {
            logLostFields(version);
        }
    }

    private void logLostFields(int version) {
        List<String> lost = paths(
                registry.response(apiKey), highest, field -> !field.schema().isPresent(version));
        if (lost.isEmpty()) {
            return;
        }
        MessageCodec<?> request = registry.request(apiKey);
        List<String> ended = paths(request, version, field -> !field.schema().isPresent(highest));
        List<String> causes = new ArrayList<>(ended);
        paths(request, version, this::isNoLongerNullable).forEach(path -> causes.add("null in " + path));
        String warning = request.name() + " is sent in version " + version + ", although the server supports version "
                + highest + ", which cannot carry "
                + (causes.isEmpty() ? "one of its values" : String.join(" or ", causes))
                + ". These response fields therefore read as their defaults: " + String.join(", ", lost) + "."
                + (ended.isEmpty() ? "" : " Stop setting such a request field, but only once no server reads it.");
        if (LOGGED.add(warning)) {
            SafeLogger.of(DowngradeWarning.class).log(Level.WARNING, warning);
        }
    }

    private boolean isNoLongerNullable(FieldPlan field) {
        return field.isNullable()
                && field.schema().isPresent(highest)
                && !field.schema().isNullable(highest);
    }

    /** Returns the paths of the outermost fields of a version that match a condition. */
    private static List<String> paths(MessageCodec<?> codec, int version, Predicate<FieldPlan> condition) {
        return paths(MessagePlan.of(codec, version).body(), condition);
    }

    private static List<String> paths(StructPlan struct, Predicate<FieldPlan> condition) {
        List<String> paths = new ArrayList<>();
        for (FieldPlan field : struct.fields()) {
            StructPlan nested = field.struct();
            if (condition.test(field)) {
                paths.add(field.path());
            } else if (nested != null) {
                paths.addAll(paths(nested, condition));
            }
        }
        return paths;
    }
}
