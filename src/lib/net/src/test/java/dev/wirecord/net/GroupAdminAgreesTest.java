package dev.wirecord.net;

import dev.wirecord.kafka.ConsumerGroupDescribeRequestBuilder;
import dev.wirecord.kafka.DeleteGroupsRequestBuilder;
import dev.wirecord.kafka.DescribeGroupsRequestBuilder;
import dev.wirecord.kafka.ListGroupsRequestBuilder;
import dev.wirecord.net.clients.Await;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Administrators of groups see the same with the mock as with a broker of Kafka 4.4.0. */
@Tag("slow")
class GroupAdminAgreesTest {

    @RegisterExtension
    private static final BothClusters clusters = BothClusters.dedicated().withCoordinator();

    private static KafkaConsumer<String, String> consumer(String servers, String protocol, String group) {
        Map<String, Object> options = new HashMap<>();
        options.put("bootstrap.servers", servers);
        options.put("group.protocol", protocol);
        options.put("group.id", group);
        options.put("group.instance.id", "one");
        options.put("client.id", "reader");
        options.put("enable.auto.commit", false);
        return new KafkaConsumer<>(options, new StringDeserializer(), new StringDeserializer());
    }

    /** What came of a call, or its error. */
    private static Object result(Callable<?> call) throws Exception {
        try {
            return String.valueOf(call.call());
        } catch (ExecutionException e) {
            return String.valueOf(e.getCause()).replaceAll("(?s):.*", "");
        }
    }

    /** What is known of a group. A broker may begin another epoch when it hears of a new topic. */
    private static String describe(ConsumerGroupDescription group) {
        List<String> members = group.members().stream()
                .map(member -> member.clientId() + " " + member.groupInstanceId() + " " + member.host() + " "
                        + member.assignment() + " " + member.targetAssignment() + " "
                        + member.memberEpoch().equals(group.groupEpoch()) + " " + member.upgraded())
                .toList();
        return group.groupId() + " " + group.isSimpleConsumerGroup() + " " + group.partitionAssignor() + " "
                + group.type() + " " + group.groupState() + " " + group.authorizedOperations() + " "
                + group.targetAssignmentEpoch().equals(group.groupEpoch()) + " " + members;
    }

    private static List<String> list(Admin admin, ListGroupsOptions options) throws Exception {
        return admin.listGroups(options).all().get().stream()
                .sorted(Comparator.comparing(GroupListing::groupId))
                .map(String::valueOf)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void groupsAreAdministered(String protocol) throws Exception {
        String name = "admin-" + protocol;
        TopicPartition partition = new TopicPartition(name, 0);
        clusters.see(servers -> {
            List<Object> seen = new ArrayList<>();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
                admin.createTopics(List.of(new NewTopic(name, 2, (short) 1)))
                        .all()
                        .get();
                try (KafkaConsumer<String, String> member = consumer(servers, protocol, name)) {
                    seen.addAll(administerMember(admin, member, partition));
                }
                // It is static, and so remains a member until somebody removes it.
                seen.addAll(administerRest(admin, partition));
            }
            return seen;
        });
    }

    private static List<Object> administerMember(
            Admin admin, KafkaConsumer<String, String> member, TopicPartition partition) throws Exception {
        String name = partition.topic();
        List<Object> seen = new ArrayList<>();
        DescribeConsumerGroupsOptions operations =
                new DescribeConsumerGroupsOptions().includeAuthorizedOperations(true);
        member.subscribe(List.of(name));
        Await.assignment(member, 2);
        member.commitSync(Map.of(partition, new OffsetAndMetadata(0, "a note")));

        admin.describeConsumerGroups(List.of(name), operations)
                .all()
                .get()
                .values()
                .forEach(group -> seen.add(describe(group)));
        seen.addAll(list(admin, new ListGroupsOptions()));
        seen.addAll(list(admin, new ListGroupsOptions().inGroupStates(Set.of(GroupState.STABLE))));
        seen.addAll(list(admin, new ListGroupsOptions().withTypes(Set.of(GroupType.CONSUMER))));
        seen.add(result(() -> admin.deleteConsumerGroups(List.of(name)).all().get()));
        seen.add(result(() ->
                admin.deleteConsumerGroupOffsets(name, Set.of(partition)).all().get()));
        seen.add(result(() -> admin.alterConsumerGroupOffsets(name, Map.of(partition, new OffsetAndMetadata(1)))
                .all()
                .get()));
        return seen;
    }

    private static List<Object> administerRest(Admin admin, TopicPartition partition) throws Exception {
        String name = partition.topic();
        List<Object> seen = new ArrayList<>();
        seen.add(result(() -> admin.removeMembersFromConsumerGroup(
                        name, new RemoveMembersFromConsumerGroupOptions(Set.of(new MemberToRemove("one"))))
                .all()
                .get()));

        seen.add(result(() -> admin.alterConsumerGroupOffsets(
                        name, Map.of(partition, new OffsetAndMetadata(1, "by hand")))
                .all()
                .get()));
        seen.add(result(() -> admin.listConsumerGroupOffsets(
                        Map.of(name, new ListConsumerGroupOffsetsSpec(), "nobody", new ListConsumerGroupOffsetsSpec()))
                .all()
                .get()));
        seen.add(result(() ->
                admin.deleteConsumerGroupOffsets(name, Set.of(partition)).all().get()));
        seen.add(result(() -> admin.listConsumerGroupOffsets(name)
                .partitionsToOffsetAndMetadata()
                .get()));
        admin.describeConsumerGroups(List.of(name)).all().get().values().forEach(group -> seen.add(describe(group)));
        seen.add(result(() -> admin.deleteConsumerGroups(List.of(name)).all().get()));
        seen.add(result(() -> admin.deleteConsumerGroups(List.of(name)).all().get()));
        seen.add(result(() -> admin.describeConsumerGroups(List.of(name)).all().get()));
        return seen;
    }

    @Test
    void unknownGroupsAreReported() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            List<Object> seen = new ArrayList<>();
            for (String group : List.of("nobody", "")) {
                seen.addAll(calls.askAll(version -> new DescribeGroupsRequestBuilder()
                        .groups(List.of(group))
                        .includeAuthorizedOperations(version >= 3)
                        .build()));
                seen.addAll(calls.askAll(version -> new ConsumerGroupDescribeRequestBuilder()
                        .groupIds(List.of(group))
                        .includeAuthorizedOperations(true)
                        .build()));
                seen.addAll(calls.askAll(version -> new DeleteGroupsRequestBuilder()
                        .groupsNames(List.of(group))
                        .build()));
            }
            seen.addAll(calls.askAll(version -> new ListGroupsRequestBuilder()
                    .statesFilter(version < 4 ? List.of() : List.of("Dead"))
                    .build()));
            return seen;
        });
    }
}
