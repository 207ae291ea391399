package dev.wirecord.net.mock.config;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.IncrementalAlterConfigsRequest.AlterableConfig;
import dev.wirecord.net.mock.ApiErrorException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Applies incremental config changes (KIP-339). */
final class Changes {

    private static final int SET = 0;
    private static final int DELETE = 1;
    private static final int APPEND = 2;
    private static final int SUBTRACT = 3;

    private Changes() {}

    /**
     * Returns the values after the changes, without validating them.
     *
     * @throws ApiErrorException if an operation is invalid
     */
    static Map<String, String> apply(Configured kind, Map<String, String> values, List<AlterableConfig> changes) {
        if (changes.stream().map(AlterableConfig::name).distinct().count() < changes.size()) {
            throw new ApiErrorException(KafkaError.INVALID_REQUEST, "duplicate config in the request");
        }
        Map<String, String> changed = new HashMap<>(values);
        for (AlterableConfig change : changes) {
            if (change.configOperation() == DELETE) {
                changed.remove(change.name());
            } else if (change.value() == null) {
                throw new ApiErrorException(KafkaError.INVALID_REQUEST, change.name() + " must have a value");
            } else if (change.configOperation() == SET) {
                changed.put(change.name(), change.value());
            } else {
                ConfigDefinition definition = kind.definitions().find(change.name());
                // Kafka does not know which group configs are lists.
                if (definition.type() != ConfigType.LIST || kind.type() == ResourceType.GROUP) {
                    throw new ApiErrorException(
                            KafkaError.INVALID_CONFIG, "APPEND and SUBTRACT are not allowed for " + definition.name());
                }
                changed.put(definition.name(), alterList(kind.definitions().value(values, definition.name()), change));
            }
        }
        return changed;
    }

    private static String alterList(String value, AlterableConfig change) {
        Set<String> elements = new LinkedHashSet<>(ConfigDefinition.elements(value));
        List<String> named = ConfigDefinition.elements(change.value());
        switch (change.configOperation()) {
            case APPEND -> elements.addAll(named);
            case SUBTRACT -> elements.removeAll(new LinkedHashSet<>(named));
            default ->
                throw new ApiErrorException(
                        KafkaError.INVALID_REQUEST, "unknown config operation " + change.configOperation());
        }
        return String.join(",", elements);
    }
}
