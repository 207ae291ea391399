package dev.wirecord.net;

import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.JoinGroupRequest.JoinGroupRequestProtocol;
import dev.wirecord.kafka.JoinGroupRequestBuilder;
import dev.wirecord.kafka.JoinGroupRequest_JoinGroupRequestProtocolBuilder;
import dev.wirecord.kafka.JoinGroupResponse;
import dev.wirecord.kafka.LeaveGroupRequestBuilder;
import dev.wirecord.kafka.LeaveGroupRequest_MemberIdentityBuilder;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetCommitRequest.OffsetCommitRequestTopic;
import dev.wirecord.kafka.OffsetCommitRequestBuilder;
import dev.wirecord.kafka.OffsetCommitRequest_OffsetCommitRequestPartitionBuilder;
import dev.wirecord.kafka.OffsetCommitRequest_OffsetCommitRequestTopicBuilder;
import dev.wirecord.kafka.OffsetDeleteRequestBuilder;
import dev.wirecord.kafka.OffsetDeleteRequest_OffsetDeleteRequestPartitionBuilder;
import dev.wirecord.kafka.OffsetDeleteRequest_OffsetDeleteRequestTopicBuilder;
import dev.wirecord.kafka.OffsetFetchRequest;
import dev.wirecord.kafka.OffsetFetchRequestBuilder;
import dev.wirecord.kafka.OffsetFetchRequest_OffsetFetchRequestGroupBuilder;
import dev.wirecord.kafka.OffsetFetchRequest_OffsetFetchRequestTopicBuilder;
import dev.wirecord.kafka.OffsetFetchRequest_OffsetFetchRequestTopicsBuilder;
import dev.wirecord.kafka.SyncGroupRequestBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The mock answers requests about groups as a broker of Kafka 4.4.0 does, right or wrong, in all versions. */
@Tag("slow")
class GroupRequestsAgreeTest {

    @RegisterExtension
    private static final BothClusters clusters = BothClusters.shared().withCoordinator();

    private static OffsetCommitRequest commit(
            String group, int epoch, String member, String topic, UUID id, int partition, @Nullable String metadata) {
        OffsetCommitRequestTopic asked = new OffsetCommitRequest_OffsetCommitRequestTopicBuilder()
                .name(topic)
                .topicId(id)
                .partitions(List.of(new OffsetCommitRequest_OffsetCommitRequestPartitionBuilder()
                        .partitionIndex(partition)
                        .committedOffset(5)
                        .committedMetadata(metadata)
                        .build()))
                .build();
        return new OffsetCommitRequestBuilder()
                .groupId(group)
                .generationIdOrMemberEpoch(epoch)
                .memberId(member)
                .topics(List.of(asked))
                .build();
    }

    @Test
    void offsetsAreCommitted() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            UUID id = calls.topic("committed");
            UUID other = UUID.nameUUIDFromBytes(new byte[0]);
            List<String> seen = new ArrayList<>();
            seen.addAll(calls.askAll(version -> commit("simple", -1, "", "committed", id, 0, "a note")));
            seen.addAll(calls.askAll(version -> commit("simple", -1, "", "committed", id, 0, null)));
            seen.addAll(calls.askAll(version -> commit("simple", -1, "", "committed", id, 7, "")));
            seen.addAll(calls.askAll(version -> commit("simple", -1, "", "missing", other, 0, "")));
            seen.addAll(calls.askAll(version -> commit("simple", -1, "", "committed", id, 0, "x".repeat(4097))));
            seen.addAll(calls.askAll(version -> commit("simple", 3, "somebody", "committed", id, 0, "")));
            seen.addAll(calls.askAll(version -> commit("no group", 3, "somebody", "committed", id, 0, "")));
            seen.addAll(calls.askAll(version -> commit("", -1, "", "committed", id, 0, "")));
            return seen;
        });
    }

    private static OffsetFetchRequest fetch(
            int version, String group, @Nullable String topic, UUID id, List<Integer> partitions) {
        if (version < 8) {
            return new OffsetFetchRequestBuilder()
                    .groupId(group)
                    .topics(
                            topic == null
                                    ? null
                                    : List.of(new OffsetFetchRequest_OffsetFetchRequestTopicBuilder()
                                            .name(topic)
                                            .partitionIndexes(partitions)
                                            .build()))
                    .build();
        }
        return new OffsetFetchRequestBuilder()
                .groups(List.of(new OffsetFetchRequest_OffsetFetchRequestGroupBuilder()
                        .groupId(group)
                        .topics(
                                topic == null
                                        ? null
                                        : List.of(new OffsetFetchRequest_OffsetFetchRequestTopicsBuilder()
                                                .name(topic)
                                                .topicId(id)
                                                .partitionIndexes(partitions)
                                                .build()))
                        .build()))
                .build();
    }

    @Test
    void offsetsAreFetched() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            UUID id = calls.topic("fetched");
            UUID other = UUID.nameUUIDFromBytes(new byte[0]);
            List<String> seen = new ArrayList<>();
            seen.add(calls.ask(9, commit("fetching", -1, "", "fetched", id, 0, "a note"))
                    .toString());
            seen.addAll(calls.askAll(version -> fetch(version, "fetching", "fetched", id, List.of(0, 3))));
            seen.addAll(calls.askAll(version -> fetch(version, "fetching", "missing", other, List.of(0))));
            seen.addAll(calls.askAll(version -> fetch(version, "no group", "fetched", id, List.of(0))));
            seen.addAll(calls.askAll(version -> fetch(version, "", "fetched", id, List.of(0))));
            seen.addAll(calls.askAll(version -> version < 2
                    ? fetch(version, "fetching", "fetched", id, List.of())
                    : fetch(version, "fetching", null, id, List.of())));
            return seen;
        });
    }

    @Test
    void offsetsAreDeleted() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            UUID id = calls.topic("deleted");
            List<String> seen = new ArrayList<>();
            seen.add(calls.ask(9, commit("deleting", -1, "", "deleted", id, 0, "a note"))
                    .toString());
            for (String group : List.of("deleting", "no group", "")) {
                for (TopicPartition partition : List.of(
                        new TopicPartition("deleted", 0),
                        new TopicPartition("deleted", 4),
                        new TopicPartition("missing", 0))) {
                    seen.addAll(calls.askAll(version -> new OffsetDeleteRequestBuilder()
                            .groupId(group)
                            .topics(List.of(new OffsetDeleteRequest_OffsetDeleteRequestTopicBuilder()
                                    .name(partition.topic())
                                    .partitions(List.of(new OffsetDeleteRequest_OffsetDeleteRequestPartitionBuilder()
                                            .partitionIndex(partition.partition())
                                            .build()))
                                    .build()))
                            .build()));
                }
            }
            seen.addAll(calls.askAll(version -> fetch(version, "deleting", "deleted", id, List.of(0))));
            return seen;
        });
    }

    private static JoinGroupRequestBuilder join(String group, String member) {
        JoinGroupRequestProtocol protocol = new JoinGroupRequest_JoinGroupRequestProtocolBuilder()
                .name("range")
                .metadata(ByteBuffer.wrap(new byte[] {1, 2, 3}))
                .build();
        return new JoinGroupRequestBuilder()
                .groupId(group)
                .memberId(member)
                .protocolType("my type")
                // Members send no regular heartbeats, so their sessions must outlast a test.
                .sessionTimeoutMs(300_000)
                .rebalanceTimeoutMs(300_000)
                .protocols(List.of(protocol));
    }

    @Test
    void membersJoin() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            List<String> seen = new ArrayList<>();
            seen.addAll(calls.askAll(version -> join("joined-" + version, "").build()));
            seen.addAll(calls.askAll(version -> join("", "").build()));
            seen.addAll(calls.askAll(version -> join("joined", "unknown").build()));
            seen.addAll(calls.askAll(
                    version -> join("joined", "").sessionTimeoutMs(5999).build()));
            seen.addAll(calls.askAll(
                    version -> join("joined", "").sessionTimeoutMs(1_800_001).build()));
            seen.addAll(calls.askAll(
                    version -> join("joined", "").protocols(List.of()).build()));
            seen.addAll(
                    calls.askAll(version -> join("joined", "").protocolType("").build()));
            return seen;
        });
    }

    /** The one member of a group, who is its leader and has not sent assignments yet. */
    private static JoinGroupResponse only(VersionedCalls calls, String group) throws Exception {
        String member = calls.ask(9, join(group, "").build()).memberId();
        return calls.ask(9, join(group, member).build());
    }

    @Test
    void membersAreChecked() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            JoinGroupResponse joined = only(calls, "checked");
            String right = joined.memberId();
            List<String> seen = new ArrayList<>();
            for (String group : List.of("checked", "no group", "")) {
                for (String member : List.of(right, "somebody", "")) {
                    for (int generation : List.of(joined.generationId(), 17, -1)) {
                        seen.add(group + " " + member.isEmpty() + " " + generation);
                        seen.addAll(calls.askAll(version -> new HeartbeatRequestBuilder()
                                .groupId(group)
                                .memberId(member)
                                .generationId(generation)
                                .build()));
                        seen.addAll(calls.askAll(version -> new SyncGroupRequestBuilder()
                                .groupId(group)
                                .memberId(member)
                                .generationId(generation)
                                .protocolType(version < 5 ? null : "my type")
                                .protocolName(version < 5 ? null : "range")
                                .build()));
                    }
                }
            }
            seen.addAll(calls.askAll(version -> new SyncGroupRequestBuilder()
                    .groupId("checked")
                    .memberId(right)
                    .generationId(joined.generationId())
                    .protocolType(version < 5 ? null : "another type")
                    .protocolName(version < 5 ? null : "range")
                    .build()));
            return seen;
        });
    }

    @Test
    void membersLeave() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            List<String> seen = new ArrayList<>();
            for (String group : List.of("left", "no group", "")) {
                for (String member : List.of("", "somebody")) {
                    String other = only(calls, group + " by " + member).memberId();
                    seen.addAll(calls.askAll(version -> version < 3
                            ? new LeaveGroupRequestBuilder()
                                    .groupId(group.equals("left") ? "left by " + member : group)
                                    .memberId(member)
                                    .build()
                            : new LeaveGroupRequestBuilder()
                                    .groupId(group.equals("left") ? "left by " + member : group)
                                    .members(List.of(
                                            new LeaveGroupRequest_MemberIdentityBuilder()
                                                    .memberId(member)
                                                    .build(),
                                            new LeaveGroupRequest_MemberIdentityBuilder()
                                                    .memberId(other)
                                                    .build()))
                                    .build()));
                }
            }
            return seen;
        });
    }
}
