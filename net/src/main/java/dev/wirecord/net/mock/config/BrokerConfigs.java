package dev.wirecord.net.mock.config;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Node;
import dev.wirecord.net.mock.Refusal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The broker configs. Tuning configs are stored without effect, and topics inherit the cluster-wide defaults. All other
 * configs are read-only.
 */
public final class BrokerConfigs implements Configured {

    /** The resource name of the cluster-wide defaults. */
    private static final String ALL = "";

    private final Cluster cluster;
    private final String protocol;
    private final Map<String, String> common;
    private final Map<String, Option> topicDefaults;
    private final Map<String, Option> groupDefaults;
    private final Consumer<BrokerDefaults> topics;
    private final Options options;
    private final Map<String, Map<String, String>> changed = new HashMap<>();

    /**
     * Creates the broker configs, which include the defaults for topic and group configs.
     *
     * @param protocol the security protocol, such as "PLAINTEXT"
     * @param common the static configs of all brokers
     * @param topics receives the cluster-wide defaults
     */
    public BrokerConfigs(
            Cluster cluster,
            String protocol,
            Map<String, String> common,
            Options ofTopics,
            Options ofGroups,
            Consumer<BrokerDefaults> topics) {
        this.cluster = cluster;
        this.protocol = protocol;
        this.common = Map.copyOf(common);
        this.topicDefaults = defaults(ofTopics);
        this.groupDefaults = defaults(ofGroups);
        this.topics = topics;
        List<Option> defaults = new ArrayList<>(topicDefaults.values());
        defaults.addAll(groupDefaults.values());
        this.options = BrokerOptions.with(defaults);
        updateTopics();
    }

    private void updateTopics() {
        topics.accept(new BrokerDefaults(changed.getOrDefault(ALL, Map.of()), common));
    }

    /** Returns config definitions by the names of their broker defaults. */
    private static Map<String, Option> defaults(Options options) {
        return options.all().stream()
                // The mock has no streams groups.
                .filter(option -> option.brokerName() != null && !option.name().startsWith("streams."))
                .collect(Collectors.toMap(option -> String.valueOf(option.brokerName()), option -> option));
    }

    @Override
    public ResourceType type() {
        return ResourceType.BROKER;
    }

    @Override
    public Options options() {
        return options;
    }

    @Override
    public Collection<String> names() {
        return cluster.brokers().stream().map(String::valueOf).toList();
    }

    @Override
    public Map<String, String> values(String name, Caller caller) {
        if (!name.equals(ALL) && !name.equals(String.valueOf(caller.broker()))) {
            throw new Refusal(
                    KafkaError.INVALID_REQUEST,
                    "broker id must be that of the receiving broker, " + caller.broker() + ", but was \"" + name
                            + "\"");
        }
        return changed.getOrDefault(name, Map.of());
    }

    @Override
    public void configure(String name, Map<String, String> values, boolean isTrial, Caller caller) {
        values(name, caller);
        values.keySet().forEach(option -> requireChangeable(name, option));
        try {
            options.require(values);
        } catch (Refusal e) {
            // Kafka uses this error code only for broker configs.
            throw new Refusal(KafkaError.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
        if (!isTrial) {
            changed.put(name, Map.copyOf(values));
            updateTopics();
        }
    }

    private void requireChangeable(String broker, String name) {
        boolean isForTopics = topicDefaults.containsKey(name);
        if (BrokerOptions.isTuning(options.find(name)) || (isForTopics && broker.equals(ALL))) {
            return;
        }
        Option ofGroups = groupDefaults.get(name);
        throw new Refusal(
                KafkaError.INVALID_REQUEST,
                "The mock cannot change " + name
                        + (isForTopics
                                ? " per broker, only as a cluster-wide default."
                                : ofGroups == null ? "." : ". Set the group config " + ofGroups.name() + " instead."));
    }

    @Override
    public List<Setting> describe(String name, Caller caller) {
        Map<String, String> own = values(name, caller);
        Map<String, String> ofAll = changed.getOrDefault(ALL, Map.of());
        if (name.equals(ALL)) {
            return options.all().stream()
                    .filter(option -> ofAll.containsKey(option.name()))
                    .map(option -> describe(option, Map.of(), ofAll, Map.of()))
                    .toList();
        }
        Map<String, String> started = started(cluster.running(caller.broker()).orElse(Node.NONE));
        return options.all().stream()
                .map(option -> describe(option, own, ofAll, started))
                // As in Kafka, replication throttles are listed only if they are set.
                .filter(setting -> setting.value() != null || !BrokerOptions.isTuning(setting.option()))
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

    private Setting describe(
            Option option, Map<String, String> own, Map<String, String> ofAll, Map<String, String> started) {
        List<Setting.Origin> origins = new ArrayList<>();
        add(origins, option, own, ResourceType.BROKER.source());
        add(origins, option, ofAll, Setting.FROM_ALL_BROKERS);
        add(origins, option, started, Setting.STATIC_BROKER_CONFIG);
        if (option.defaultValue() != null) {
            origins.add(new Setting.Origin(option.name(), option.defaultValue(), Setting.DEFAULT));
        }
        String value = origins.isEmpty() ? null : origins.get(0).value();
        boolean canChange = BrokerOptions.isTuning(option) || topicDefaults.containsKey(option.name());
        return new Setting(option, value, !canChange, origins);
    }

    private static void add(List<Setting.Origin> origins, Option option, Map<String, String> values, byte source) {
        String value = values.get(option.name());
        if (value != null) {
            origins.add(new Setting.Origin(option.name(), value, source));
        }
    }

    @Override
    public void reset() {
        changed.clear();
        updateTopics();
    }
}
