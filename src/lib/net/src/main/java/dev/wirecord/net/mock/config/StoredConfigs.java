package dev.wirecord.net.mock.config;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.MockRequestContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The configs of resources that need not exist, such as groups that have never had a member. */
public final class StoredConfigs implements Configured {

    private final ResourceType type;
    private final ConfigDefinitions definitions;
    private final BrokerDefaults inherited;
    private final Consumer<Map<String, String>> check;
    private final Map<String, Map<String, String>> byName = new TreeMap<>();

    /**
     * Creates an empty store.
     *
     * @param check rejects inconsistent values
     */
    public StoredConfigs(ResourceType type, ConfigDefinitions definitions, Consumer<Map<String, String>> check) {
        this(type, definitions, check, BrokerDefaults.NONE);
    }

    /** Creates an empty store for resources that inherit defaults from the brokers. */
    public StoredConfigs(
            ResourceType type,
            ConfigDefinitions definitions,
            Consumer<Map<String, String>> check,
            BrokerDefaults inherited) {
        this.inherited = inherited;
        this.type = type;
        this.definitions = definitions;
        this.check = check;
    }

    @Override
    public ResourceType type() {
        return type;
    }

    @Override
    public ConfigDefinitions definitions() {
        return definitions;
    }

    @Override
    public BrokerDefaults inherited() {
        return inherited;
    }

    @Override
    public Collection<String> names() {
        return List.copyOf(byName.keySet());
    }

    /** Returns the configs that are set on a resource. */
    public Map<String, String> values(String name) {
        return byName.getOrDefault(name, Map.of());
    }

    @Override
    public Map<String, String> values(String name, MockRequestContext context) {
        if (name.isEmpty()) {
            throw new ApiErrorException(KafkaError.INVALID_REQUEST, "resource name must not be empty");
        }
        return values(name);
    }

    @Override
    public void configure(String name, Map<String, String> values, boolean isTrial, MockRequestContext context) {
        values(name, context);
        definitions.require(values);
        check.accept(values);
        if (isTrial) {
            return;
        }
        if (values.isEmpty()) {
            byName.remove(name);
        } else {
            byName.put(name, Map.copyOf(values));
        }
    }

    @Override
    public void reset() {
        byName.clear();
    }
}
