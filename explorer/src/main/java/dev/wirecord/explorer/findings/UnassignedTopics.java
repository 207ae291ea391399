package dev.wirecord.explorer.findings;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.inspect.NameText;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.kafka.ConsumerProtocolAssignmentCodec;
import dev.wirecord.kafka.ConsumerProtocolSubscription;
import dev.wirecord.kafka.ConsumerProtocolSubscriptionCodec;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Finds topics that a member of a classic consumer group subscribes to, but that the group's leader assigns to no member. Only the
 * leader's JoinGroup and SyncGroup show all members. With the other group protocols, the coordinator assigns the partitions.
 */
final class UnassignedTopics {

    private static final int MAX_JOINS = 100;
    private static final int MAX_TOPICS = 500;
    private static final int MAX_GROUPS = 1_000;
    private static final int MAX_REPORTED_TOPICS = 20;

    /** A leader whose metadata lacks a new topic soon rebalances again. */
    static final Duration MIN_DURATION = Duration.ofSeconds(10);

    /**
     * A leader's JoinGroup response. {@code subscribers} has the first member for each topic, and {@code lastPartitions} the
     * highest partition that a member owns.
     */
    private record Join(
            long generation,
            String assignor,
            Map<String, String> subscribers,
            boolean isUniform,
            Map<String, Integer> lastPartitions) {}

    /** A generation with unassigned topics, which are the only ones that its join retains. */
    private record Gap(String group, Join join, ClientName leader, Tally tally) {}

    private final Coverage coverage;
    private final AddedPartitions addedPartitions;
    private final LruMap<String, Join> joins = new LruMap<>(MAX_JOINS);
    private final LruMap<String, Gap> current = new LruMap<>(MAX_GROUPS);
    private final Map<String, Gap> longest = new LinkedHashMap<>();

    UnassignedTopics(Coverage coverage, UnaryOperator<String> topicNames) {
        this.addedPartitions = new AddedPartitions(coverage, topicNames);
        this.coverage = coverage;
    }

    void add(DecodedExchange exchange) {
        addedPartitions.add(exchange);
        ExchangeDetails details = exchange.details();
        if (details.groups().isEmpty()
                || details.isFailure()
                || !details.problems().isEmpty()) {
            return;
        }
        String group = NameText.abbreviate(details.groups().get(0));
        try {
            switch (details.apiKey()) {
                case ApiKeys.JOIN_GROUP -> join(group, exchange);
                case ApiKeys.SYNC_GROUP -> sync(group, exchange);
                case ApiKeys.HEARTBEAT -> heartbeat(group, exchange);
                default -> {}
            }
        } catch (KafkaCodecException e) {
            // The coordinator does not validate these bytes, so a client may use a format of its own.
            coverage.addUndecided("the assignment of group " + NameText.of(group) + ", which could not be decoded");
        }
    }

    private void join(String group, DecodedExchange exchange) {
        FieldValues response = exchange.response();
        List<FieldValues> members = Fields.structs(response, "Members");
        if (members.isEmpty()
                || !Fields.string(exchange.request(), "ProtocolType").equals("consumer")) {
            return;
        }
        Map<String, String> subscribers = new TreeMap<>();
        Set<Set<String>> subscriptions = new HashSet<>();
        Set<String> owned = new HashSet<>();
        Map<String, Integer> lastPartitions = new HashMap<>();
        for (FieldValues member : members) {
            ConsumerProtocolSubscription subscription =
                    decode(ConsumerProtocolSubscriptionCodec.INSTANCE, member, "Metadata");
            String id = NameText.abbreviate(Fields.string(member, "MemberId"));
            subscription
                    .topics()
                    .forEach(topic -> coverage.entry(subscribers, NameText.abbreviate(topic), MAX_TOPICS, () -> id));
            subscriptions.add(new HashSet<>(subscription.topics()));
            subscription.ownedPartitions().stream()
                    .filter(topic -> !topic.partitions().isEmpty())
                    .forEach(topic -> {
                        owned.add(topic.topic());
                        addLast(lastPartitions, topic.topic(), topic.partitions());
                    });
        }
        // A cooperative rebalance leaves a partition unassigned until its owner has revoked it.
        subscribers.keySet().removeAll(owned);
        String assignor = NameText.abbreviate(Fields.string(response, "ProtocolName"));
        if (joins.put(
                        group,
                        new Join(
                                Fields.number(response, "GenerationId", -1),
                                assignor,
                                subscribers,
                                subscriptions.size() == 1,
                                lastPartitions))
                != null) {
            coverage.addOverflow();
        }
    }

    private void sync(String group, DecodedExchange exchange) {
        List<FieldValues> assignments = Fields.structs(exchange.request(), "Assignments");
        // Only the leader sends assignments, and not even the leader if it is a static member that has restarted.
        Join join = assignments.isEmpty() ? null : joins.remove(group);
        if (join == null || join.generation() != Fields.number(exchange.request(), "GenerationId", -1)) {
            return;
        }
        Map<String, String> unassigned = join.subscribers();
        for (FieldValues member : assignments) {
            if (member.get("Assignment") instanceof ByteBuffer bytes && bytes.hasRemaining()) {
                decode(ConsumerProtocolAssignmentCodec.INSTANCE, member, "Assignment").assignedPartitions().stream()
                        .filter(topic -> !topic.partitions().isEmpty())
                        .forEach(topic -> {
                            unassigned.remove(NameText.abbreviate(topic.topic()));
                            addLast(join.lastPartitions(), topic.topic(), topic.partitions());
                        });
            }
        }
        coverage.addChecked(Coverage.Check.ASSIGNMENTS, exchange);
        addedPartitions.assign(group, exchange, join.lastPartitions());
        current.remove(group);
        if (!unassigned.isEmpty() && exchange.isSelected()) {
            unassigned
                    .keySet()
                    .retainAll(unassigned.keySet().stream()
                            .limit(MAX_REPORTED_TOPICS)
                            .toList());
            Tally tally = new Tally();
            tally.add(exchange, Duration.ZERO);
            if (current.put(group, new Gap(group, join, ClientName.of(exchange.details()), tally)) != null) {
                coverage.addOverflow();
            }
        }
    }

    private void addLast(Map<String, Integer> lastPartitions, String topic, List<Integer> partitions) {
        String name = NameText.abbreviate(topic);
        if (coverage.entry(lastPartitions, name, MAX_TOPICS, () -> -1) != null) {
            lastPartitions.merge(name, Collections.max(partitions), Math::max);
        }
    }

    /** Reads bytes with a version prefix. Later versions only append fields, so Kafka too reads them as the latest that it knows. */
    private static <T> T decode(MessageCodec<T> codec, FieldValues member, String field) {
        ByteBuffer bytes = member.get(field) instanceof ByteBuffer value ? value.slice() : ByteBuffer.allocate(0);
        ByteReader in = ByteReader.viewOf(bytes, ReadProfile.KAFKA, ReadLimits.DEFAULT);
        return codec.read(in, Math.min(in.readInt16(), codec.versions().highest()));
    }

    /** Adds a successful heartbeat, which shows that its generation is still in effect. */
    private void heartbeat(String group, DecodedExchange exchange) {
        addedPartitions.heartbeat(group, exchange);
        Gap gap = current.get(group);
        if (gap == null || gap.join().generation() != Fields.number(exchange.request(), "GenerationId", -1)) {
            return;
        }
        Tally tally = gap.tally();
        tally.addPeriod(tally.start(), exchange.details().time());
        if (gap.join().subscribers().containsValue(Fields.string(exchange.request(), "MemberId"))) {
            tally.addClient(ClientName.of(exchange.details()));
        }
        if (tally.maxWait().compareTo(MIN_DURATION) >= 0) {
            Gap other = coverage.entry(longest, group, MAX_GROUPS, () -> gap);
            if (other != null && other.tally().maxWait().compareTo(tally.maxWait()) < 0) {
                longest.put(group, gap);
            }
        }
    }

    /** Adds the findings, except for topics that a reported Metadata error explains. */
    void report(List<Finding> findings) {
        Set<String> explained = findings.stream()
                .map(Finding::tally)
                .filter(tally -> !tally.errors().isEmpty() && tally.apis().contains("Metadata"))
                .flatMap(tally -> tally.topics().stream())
                .collect(Collectors.toSet());
        for (Gap gap : longest.values()) {
            gap.join().subscribers().keySet().removeAll(explained);
            if (!gap.join().subscribers().isEmpty()) {
                findings.add(finding(gap));
            }
        }
        addedPartitions.report(findings);
    }

    private static Finding finding(Gap gap) {
        Join join = gap.join();
        Tally tally = gap.tally();
        tally.addNames(List.copyOf(join.subscribers().keySet()), List.of(gap.group()));
        return new Finding(
                Finding.Kind.TOPIC_UNASSIGNED,
                "Subscribed but unassigned: no member of group " + NameText.of(gap.group()) + " was assigned "
                        + Phrases.names("topic", tally.topics()) + " for " + Phrases.duration(tally.maxWait())
                        + ", despite the subscription of "
                        + Phrases.names(
                                "member",
                                join.subscribers().values().stream().distinct().toList()) + ".",
                "The group's leader, " + gap.leader().text() + ", used the assignor " + NameText.of(join.assignor())
                        + ". "
                        + (join.isUniform()
                                ? "Check that the topic exists, and that the leader may describe it."
                                : "The members have different subscriptions, which some clients do not support: use one group per subscription."),
                tally,
                Evidence.ofGroups(tally)
                        .anyOf("--only", List.of("JoinGroup", "SyncGroup"))
                        .trees());
    }
}
