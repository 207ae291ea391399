package dev.wirecord.net;

import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest.TopicPartitions;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequestBuilder;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest_TopicPartitionsBuilder;
import dev.wirecord.kafka.ConsumerGroupHeartbeatResponse;
import dev.wirecord.kafka.OffsetCommitRequest.OffsetCommitRequestTopic;
import dev.wirecord.kafka.OffsetCommitRequestBuilder;
import dev.wirecord.kafka.OffsetCommitRequest_OffsetCommitRequestPartitionBuilder;
import dev.wirecord.kafka.OffsetCommitRequest_OffsetCommitRequestTopicBuilder;
import dev.wirecord.net.clients.Await;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The mock answers heartbeats of consumer groups as a broker of Kafka 4.4.0 does, right or wrong. */
@Tag("slow")
class ConsumerHeartbeatsAgreeTest {

    @RegisterExtension
    private static final BothClusters clusters = BothClusters.shared().withCoordinator();

    private static ConsumerGroupHeartbeatRequestBuilder joining(String group, String member, String... topics) {
        return new ConsumerGroupHeartbeatRequestBuilder()
                .groupId(group)
                .memberId(member)
                .rebalanceTimeoutMs(60_000)
                .subscribedTopicNames(List.of(topics))
                .topicPartitions(List.of());
    }

    private static ConsumerGroupHeartbeatRequestBuilder beating(String group, String member, int epoch) {
        return new ConsumerGroupHeartbeatRequestBuilder()
                .groupId(group)
                .memberId(member)
                .memberEpoch(epoch);
    }

    /** Brokers want to hear from their members less often. */
    private static String plain(ConsumerGroupHeartbeatResponse response) {
        return VersionedCalls.plain(response).replaceAll("heartbeatIntervalMs=[1-9]\\d*", "heartbeatIntervalMs=some");
    }

    private static ConsumerGroupHeartbeatResponse beat(
            VersionedCalls calls, ConsumerGroupHeartbeatRequestBuilder request) throws Exception {
        return calls.ask(1, request.build());
    }

    /** Reads other topics from the next epoch on, which brokers do not begin at once. */
    private static ConsumerGroupHeartbeatResponse change(
            VersionedCalls calls, String group, int epoch, String... topics) throws Exception {
        ConsumerGroupHeartbeatResponse response =
                beat(calls, beating(group, "me", epoch).subscribedTopicNames(List.of(topics)));
        return beatUntil(
                calls,
                response,
                last -> last.memberEpoch() != epoch,
                current -> beating(group, "me", current).topicPartitions(List.of()));
    }

    /** Sends heartbeats, each with the member epoch of the previous response, until a response is the expected one. */
    private static ConsumerGroupHeartbeatResponse beatUntil(
            VersionedCalls calls,
            ConsumerGroupHeartbeatResponse first,
            Predicate<ConsumerGroupHeartbeatResponse> isExpected,
            IntFunction<ConsumerGroupHeartbeatRequestBuilder> heartbeat)
            throws Exception {
        Deque<ConsumerGroupHeartbeatResponse> responses = new ArrayDeque<>(List.of(first));
        Await.until("the expected heartbeat response", () -> {
            if (isExpected.test(responses.getLast())) {
                return true;
            }
            responses.add(beat(calls, heartbeat.apply(responses.getLast().memberEpoch())));
            return false;
        });
        return responses.getLast();
    }

    @Test
    void wrongRequestsAreRefused() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            UUID id = calls.topic("refused");
            TopicPartitions owned = new ConsumerGroupHeartbeatRequest_TopicPartitionsBuilder()
                    .topicId(id)
                    .partitions(List.of(0))
                    .build();
            List<Object> seen = new ArrayList<>();
            for (ConsumerGroupHeartbeatRequestBuilder request : List.of(
                    joining("", "me", "refused"),
                    joining("refused", "", "refused"),
                    joining("refused", "me", "refused").instanceId(""),
                    joining("refused", "me", "refused").rackId(""),
                    joining("refused", "me", "refused").rebalanceTimeoutMs(-1),
                    joining("refused", "me", "refused").subscribedTopicNames(null),
                    joining("refused", "me", "refused").topicPartitions(null),
                    joining("refused", "me", "refused").topicPartitions(List.of(owned)),
                    joining("refused", "me", "refused").serverAssignor("mine"),
                    joining("refused", "me").subscribedTopicRegex("("),
                    beating("refused", "me", -2),
                    beating("refused", "me", -3),
                    beating("refused", "", 1),
                    beating("refused", "me", 1),
                    beating("refused", "me", -1))) {
                seen.add(plain(beat(calls, request)));
            }
            return List.of(String.join("\n", seen.stream().map(String::valueOf).toList()));
        });
    }

    /** Brokers know patterns as RE2 has them, not those of Java. */
    @Test
    void topicsAreFoundByPatternsOfRe2() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            calls.topic("by-pattern.1");
            List<Object> seen = new ArrayList<>();
            for (String pattern : List.of(
                    "by-[[:alpha:]]+\\W\\d",
                    "(?P<first_name>by)-pattern.+?",
                    "\\Qby-pattern.\\E[&&1]",
                    "(?Ui)BY-\\x{70}attern\\.\\p{Nd}{1}",
                    "by-pattern\\.[a0-2]",
                    "by-patt[ad-f]rn[^\\d][]1]",
                    "(.*){30}x|by-pattern\\.1",
                    "(?!internal).*",
                    "by(?<=y).*",
                    "(b)y.*\\1",
                    "by-.*+",
                    "by-.{1001}",
                    "by-\\R",
                    "by-[a")) {
                String group = "pattern " + seen.size();
                ConsumerGroupHeartbeatResponse response = beatUntil(
                        calls,
                        beat(calls, joining(group, "me").subscribedTopicRegex(pattern)),
                        last -> last.errorCode() != 0 || !hasNothing(last),
                        epoch -> beating(group, "me", epoch));
                seen.add(pattern + " " + response.errorCode());
            }
            return seen;
        });
    }

    @Test
    void aFullHeartbeatWithOnlyARegexGetsTheAssignmentAgain() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            calls.topic("full-regex");
            IntFunction<ConsumerGroupHeartbeatRequestBuilder> full = epoch -> joining("full-regex", "me")
                    .memberEpoch(epoch)
                    .subscribedTopicNames(null)
                    .subscribedTopicRegex("full-rege.");
            int epoch = beatUntil(calls, beat(calls, full.apply(0)), last -> !hasNothing(last), full)
                    .memberEpoch();
            List<Object> seen = new ArrayList<>();
            for (ConsumerGroupHeartbeatRequestBuilder request : List.of(
                    full.apply(epoch),
                    full.apply(epoch).subscribedTopicRegex(null),
                    full.apply(epoch).rebalanceTimeoutMs(-1),
                    full.apply(epoch).topicPartitions(null))) {
                ConsumerGroupHeartbeatResponse response = beat(calls, request);
                seen.add("error " + response.errorCode() + ", has partitions: " + !hasNothing(response));
            }
            return seen;
        });
    }

    private static boolean hasNothing(ConsumerGroupHeartbeatResponse response) {
        return response.assignment() == null
                || response.assignment().topicPartitions().isEmpty();
    }

    @Test
    void aMemberJoinsChangesAndLeaves() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            calls.topic("one");
            calls.topic("two");
            List<Object> seen = new ArrayList<>();
            ConsumerGroupHeartbeatResponse joined = beat(calls, joining("changing", "me", "one", "missing"));
            int first = joined.memberEpoch();
            seen.add(plain(joined));
            seen.add(plain(beat(calls, beating("changing", "me", first))));
            seen.add(plain(beat(calls, beating("changing", "somebody", first))));
            seen.add(plain(beat(calls, beating("changing", "me", first + 1))));
            seen.add(plain(change(calls, "changing", first, "two")));
            return List.of(String.join("\n", seen.stream().map(String::valueOf).toList()));
        });
    }

    private static String commit(
            VersionedCalls calls, String group, String member, int epoch, int version, String... topics)
            throws Exception {
        List<OffsetCommitRequestTopic> asked = Stream.of(topics)
                .map(topic -> new OffsetCommitRequest_OffsetCommitRequestTopicBuilder()
                        .name(topic)
                        .partitions(List.of(new OffsetCommitRequest_OffsetCommitRequestPartitionBuilder()
                                .committedOffset(5)
                                .committedMetadata("")
                                .build()))
                        .build())
                .toList();
        return VersionedCalls.plain(calls.ask(
                version,
                new OffsetCommitRequestBuilder()
                        .groupId(group)
                        .memberId(member)
                        .generationIdOrMemberEpoch(epoch)
                        .topics(asked)
                        .build()));
    }

    @Test
    void onlyMembersCommit() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            calls.topic("owned");
            List<Object> seen = new ArrayList<>();
            int epoch = beat(calls, joining("committing", "me", "owned")).memberEpoch();
            seen.add(commit(calls, "committing", "me", epoch, 9, "owned"));
            seen.add(commit(calls, "committing", "me", epoch, 8, "owned"));
            seen.add(commit(calls, "committing", "me", epoch + 1, 9, "owned"));
            seen.add(commit(calls, "committing", "me", epoch - 1, 9, "owned"));
            seen.add(commit(calls, "committing", "me", -1, 9, "owned"));
            seen.add(commit(calls, "committing", "", -1, 9, "owned"));
            seen.add(commit(calls, "committing", "somebody", epoch, 9, "owned"));
            calls.topic("later");
            int next = change(calls, "committing", epoch, "owned", "later").memberEpoch();
            seen.add(next > epoch);
            seen.add(commit(calls, "committing", "me", epoch, 9, "owned"));
            seen.add(commit(calls, "committing", "me", epoch, 9, "later"));
            seen.add(commit(calls, "committing", "me", epoch, 9, "owned", "later"));
            seen.add(commit(calls, "committing", "me", next, 9, "owned", "later"));
            return List.of(String.join("\n", seen.stream().map(String::valueOf).toList()));
        });
    }

    @Test
    void staticMembersComeBack() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            calls.topic("static");
            List<Object> seen = new ArrayList<>();
            ConsumerGroupHeartbeatResponse joined =
                    beat(calls, joining("static", "me", "static").instanceId("one"));
            int first = joined.memberEpoch();
            seen.add(plain(joined));
            seen.add(plain(beat(calls, joining("static", "me again", "static").instanceId("one"))));
            seen.add(plain(beat(calls, beating("static", "me", -2).instanceId("one"))));
            seen.add(plain(beat(calls, beating("static", "me", first).instanceId("one"))));
            seen.add(plain(beat(calls, joining("static", "me again", "static").instanceId("one"))));
            seen.add(plain(beat(calls, beating("static", "me", first).instanceId("one"))));
            seen.add(plain(beat(calls, beating("static", "me again", first).instanceId("one"))));
            seen.add(plain(beat(calls, beating("static", "me again", first).instanceId("two"))));
            seen.add(plain(beat(calls, beating("static", "me again", first))));
            seen.add(plain(beat(calls, beating("static", "me again", -1).instanceId("one"))));
            seen.add(plain(beat(calls, beating("static", "me again", first).instanceId("one"))));
            return List.of(String.join("\n", seen.stream().map(String::valueOf).toList()));
        });
    }
}
