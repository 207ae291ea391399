package dev.wirecord.net.mock.config;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The broker configs. Tuning configs are stored without effect, and topics inherit their defaults from the
 * cluster or from the broker that leads a partition. All other configs are read-only.
 */
public final class BrokerConfigs implements Configured {

    /** The resource name of the cluster-wide defaults. */
    private static final String ALL = "";

    private final Cluster cluster;
    private final String protocol;
    private final Map<String, String> common;
    private final Map<String, ConfigDefinition> topicDefaults;
    private final Map<String, ConfigDefinition> groupDefaults;
    private final Consumer<BrokerDefaults> topics;
    private final ConfigDefinitions definitions;
    private final Map<String, Map<String, String>> changed = new HashMap<>();

    /**
     * Creates the broker configs, which include the defaults for topic and group configs.
     *
     * @param protocol the security protocol, such as "PLAINTEXT"
     * @param common the static configs of all brokers
     * @param topics receives the defaults
     */
    public BrokerConfigs(
            Cluster cluster,
            String protocol,
            Map<String, String> common,
            ConfigDefinitions ofTopics,
            ConfigDefinitions ofGroups,
            Consumer<BrokerDefaults> topics) {
        this.cluster = cluster;
        this.protocol = protocol;
        this.common = Map.copyOf(common);
        this.topicDefaults = defaults(ofTopics);
        this.groupDefaults = defaults(ofGroups);
        this.topics = topics;
        List<ConfigDefinition> defaults = new ArrayList<>(topicDefaults.values());
        defaults.addAll(groupDefaults.values());
        this.definitions = BrokerConfigDefinitions.with(defaults);
        updateTopics();
    }

    private void updateTopics() {
        topics.accept(over(common));
    }

    /** Returns the dynamic configs on top of static ones. */
    private BrokerDefaults over(Map<String, String> atStart) {
        Map<Integer, Map<String, String>> perBroker = new HashMap<>();
        changed.forEach((name, values) -> {
            if (!name.equals(ALL)) {
                perBroker.put(Integer.valueOf(name), values);
            }
        });
        return new BrokerDefaults(perBroker, changed.getOrDefault(ALL, Map.of()), atStart);
    }

    /** Returns config definitions by the names of their broker defaults. */
    private static Map<String, ConfigDefinition> defaults(ConfigDefinitions definitions) {
        return definitions.all().stream()
                // The mock has no streams groups.
                .filter(definition ->
                        definition.brokerName() != null && !definition.name().startsWith("streams."))
                .collect(Collectors.toMap(
                        definition -> String.valueOf(definition.brokerName()), definition -> definition));
    }

    @Override
    public ResourceType type() {
        return ResourceType.BROKER;
    }

    @Override
    public ConfigDefinitions definitions() {
        return definitions;
    }

    @Override
    public Collection<String> names() {
        return cluster.brokers().stream().map(String::valueOf).toList();
    }

    @Override
    public Map<String, String> values(String name, MockRequestContext context) {
        if (!name.equals(ALL) && !name.equals(String.valueOf(context.broker()))) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REQUEST,
                    "broker id must be that of the receiving broker, " + context.broker() + ", but was \"" + name
                            + "\"");
        }
        return changed.getOrDefault(name, Map.of());
    }

    @Override
    public void configure(String name, Map<String, String> values, boolean isTrial, MockRequestContext context) {
        values(name, context);
        values.keySet().forEach(definition -> requireChangeable(name, definition));
        try {
            definitions.require(values);
        } catch (ApiErrorException e) {
            // Kafka uses this error code only for broker configs.
            throw new ApiErrorException(KafkaError.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
        if (!isTrial) {
            changed.put(name, Map.copyOf(values));
            updateTopics();
        }
    }

    private void requireChangeable(String broker, String name) {
        if (name.equals("min.insync.replicas") && !broker.equals(ALL)) {
            // Kafka rejects this since it has eligible leader replicas (KIP-966).
            throw new ApiErrorException(
                    KafkaError.INVALID_CONFIG, name + " cannot be set per broker, only for the cluster or a topic");
        }
        if (isDynamic(definitions.find(name))) {
            return;
        }
        ConfigDefinition ofGroups = groupDefaults.get(name);
        throw new ApiErrorException(
                KafkaError.INVALID_REQUEST,
                "The mock cannot change " + name
                        + (ofGroups == null ? "." : ". Set the group config " + ofGroups.name() + " instead."));
    }

    private boolean isDynamic(ConfigDefinition definition) {
        return BrokerConfigDefinitions.isTuning(definition) || topicDefaults.containsKey(definition.name());
    }

    @Override
    public List<Setting> describe(String name, MockRequestContext context) {
        Map<String, String> own = values(name, context);
        if (name.equals(ALL)) {
            return definitions.all().stream()
                    .filter(definition -> own.containsKey(definition.name()))
                    .map(definition -> describe(
                            definition,
                            List.of(new Setting.Origin(
                                    definition.name(), own.get(definition.name()), Setting.FROM_ALL_BROKERS))))
                    .toList();
        }
        BrokerDefaults configs = over(started(cluster.running(context.broker()).orElse(Node.NONE)));
        return definitions.all().stream()
                .map(definition -> describe(
                        definition, configs.origins(context.broker(), definition.name(), definition.defaultValue())))
                .filter(setting -> setting.value() != null || !BrokerConfigDefinitions.isHidden(setting.definition()))
                .toList();
    }

    private Map<String, String> started(Node node) {
        String listener = protocol + "://" + node.host() + ":" + node.port();
        Map<String, String> started = new HashMap<>(common);
        started.put("node.id", String.valueOf(node.id()));
        started.put("broker.id", String.valueOf(node.id()));
        started.put("listeners", listener);
        started.put("advertised.listeners", listener);
        return started;
    }

    private Setting describe(ConfigDefinition definition, List<Setting.Origin> origins) {
        return new Setting(
                definition, origins.isEmpty() ? null : origins.get(0).value(), !isDynamic(definition), origins);
    }

    @Override
    public void reset() {
        changed.clear();
        updateTopics();
    }
}
