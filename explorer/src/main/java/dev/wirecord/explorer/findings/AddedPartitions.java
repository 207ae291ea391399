package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.inspect.NameText;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Finds partitions that receive records, but were added to their topic after the leader of a classic group last read its
 * metadata. {@link UnassignedTopics} supplies the assignments.
 */
final class AddedPartitions {

    private static final int MAX_GROUPS = 1_000;
    private static final int MAX_TOPICS = 5_000;
    private static final int MAX_GROUPS_PER_TOPIC = 100;

    /** The assignment of a group. {@code lastPartitions} has the highest assigned partition of each topic. */
    private record Generation(long id, ClientName leader, Map<String, Integer> lastPartitions) {}

    /** A generation's first unassigned partition that has received records. */
    private record Gap(Generation generation, String topic, int partition, Tally tally) {}

    private final Coverage coverage;
    private final UnaryOperator<String> topicNames;
    private final LruMap<String, Generation> generations = new LruMap<>(MAX_GROUPS);
    private final LruMap<String, Set<String>> groupsByTopic = new LruMap<>(MAX_TOPICS);
    private final LruMap<String, Gap> current = new LruMap<>(MAX_GROUPS);
    private final Map<String, Gap> longest = new LinkedHashMap<>();
    private String clusterId = "";
    private boolean hasSeveralClusters;

    AddedPartitions(Coverage coverage, UnaryOperator<String> topicNames) {
        this.coverage = coverage;
        this.topicNames = topicNames;
    }

    /** Starts a generation with the leader's SyncGroup. */
    void assign(String group, DecodedExchange sync, Map<String, Integer> lastPartitions) {
        current.remove(group);
        generations.remove(group);
        if (!sync.isSelected()) {
            return;
        }
        long id = Fields.number(sync.request(), "GenerationId", -1);
        if (generations.put(group, new Generation(id, ClientName.of(sync.details()), lastPartitions)) != null) {
            coverage.addOverflow();
        }
        for (String topic : lastPartitions.keySet()) {
            Set<String> groups = groupsByTopic.get(topic);
            if (groups == null) {
                groups = new HashSet<>();
                if (groupsByTopic.put(topic, groups) != null) {
                    coverage.addOverflow();
                }
            }
            if (groups.size() < MAX_GROUPS_PER_TOPIC) {
                groups.add(group);
            } else if (!groups.contains(group)) {
                coverage.addOverflow();
            }
        }
    }

    /** Adds any exchange; only Metadata and Produce matter. */
    void add(DecodedExchange exchange) {
        if (exchange.details().apiKey() == ApiKeys.METADATA) {
            String id = Fields.string(exchange.response(), "ClusterId");
            if (!id.isEmpty()) {
                hasSeveralClusters |= !clusterId.isEmpty() && !clusterId.equals(id);
                clusterId = id;
            }
        } else if (exchange.details().apiKey() == ApiKeys.PRODUCE
                && exchange.details().topics().stream()
                        .anyMatch(topic -> groupsByTopic.get(NameText.abbreviate(topic)) != null)) {
            for (Results.Result result : Results.of(exchange, topicNames)) {
                if (result.error() == KafkaError.NONE) {
                    addWrite(
                            exchange,
                            result.resource().topic(),
                            result.resource().partition());
                }
            }
        }
    }

    private void addWrite(DecodedExchange exchange, String topic, int partition) {
        Set<String> groups = groupsByTopic.get(topic);
        for (String group : groups == null ? Set.<String>of() : groups) {
            Generation generation = generations.get(group);
            if (generation != null
                    && partition > generation.lastPartitions().getOrDefault(topic, Integer.MAX_VALUE)
                    && current.get(group) == null) {
                Tally tally = new Tally();
                tally.add(exchange, Duration.ZERO);
                tally.addClient(generation.leader());
                tally.addNames(List.of(topic), List.of(group));
                current.put(group, new Gap(generation, topic, partition, tally));
            }
        }
    }

    /** Adds a successful heartbeat, which shows that its generation is still in effect. */
    void heartbeat(String group, DecodedExchange exchange) {
        Gap gap = current.get(group);
        if (gap == null || gap.generation().id() != Fields.number(exchange.request(), "GenerationId", -1)) {
            return;
        }
        Tally tally = gap.tally();
        tally.addPeriod(tally.start(), exchange.details().time());
        if (tally.maxWait().compareTo(UnassignedTopics.MIN_DURATION) >= 0) {
            Gap other = coverage.entry(longest, group, MAX_GROUPS, () -> gap);
            if (other != null && other.tally().maxWait().compareTo(tally.maxWait()) < 0) {
                longest.put(group, gap);
            }
        }
    }

    void report(List<Finding> findings) {
        // A mirrored topic can have more partitions in another cluster.
        if (!hasSeveralClusters) {
            longest.forEach((group, gap) -> findings.add(finding(group, gap)));
        }
    }

    private static Finding finding(String group, Gap gap) {
        return new Finding(
                Finding.Kind.TOPIC_UNASSIGNED,
                "Subscribed but unassigned: partition " + gap.partition() + " of topic " + NameText.of(gap.topic())
                        + " received records, but no member of group " + NameText.of(group) + " was assigned it for "
                        + Phrases.duration(gap.tally().maxWait()) + ".",
                "The partition is probably new, and the group's leader, "
                        + gap.generation().leader().text()
                        + ", has not refreshed its metadata: lower metadata.max.age.ms (topic.metadata.refresh.interval.ms in"
                        + " librdkafka). With auto.offset.reset=latest, the group will skip these records.",
                gap.tally(),
                new Evidence()
                        .clients(gap.tally())
                        .anyOf("--only", List.of("Metadata", "SyncGroup"))
                        .trees());
    }
}
