package dev.wirecord.net.mock.config;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.Refusal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The configs of resources that need not exist, such as groups that have never had a member. */
public final class StoredConfigs implements Configured {

    private final ResourceType type;
    private final Options options;
    private final BrokerDefaults inherited;
    private final Consumer<Map<String, String>> check;
    private final Map<String, Map<String, String>> byName = new TreeMap<>();

    /**
     * Creates an empty store.
     *
     * @param check rejects inconsistent values
     */
    public StoredConfigs(ResourceType type, Options options, Consumer<Map<String, String>> check) {
        this(type, options, check, BrokerDefaults.NONE);
    }

    /** Creates an empty store for resources that inherit defaults from the brokers. */
    public StoredConfigs(
            ResourceType type, Options options, Consumer<Map<String, String>> check, BrokerDefaults inherited) {
        this.inherited = inherited;
        this.type = type;
        this.options = options;
        this.check = check;
    }

    @Override
    public ResourceType type() {
        return type;
    }

    @Override
    public Options options() {
        return options;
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
    public Map<String, String> values(String name, Caller caller) {
        if (name.isEmpty()) {
            throw new Refusal(KafkaError.INVALID_REQUEST, "resource name must not be empty");
        }
        return values(name);
    }

    @Override
    public void configure(String name, Map<String, String> values, boolean isTrial, Caller caller) {
        values(name, caller);
        options.require(values);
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
