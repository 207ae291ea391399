package dev.wirecord.explorer.send;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponseCollection;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;
import org.junit.jupiter.api.Test;

/** Answers that kafka-clients has written. */
class AnswerTextTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();

    private static String text(ApiMessage answer, int version) {
        ByteBuffer bytes =
                MessageUtil.toByteBufferAccessor(answer, (short) version).buffer();
        MessageTree tree =
                new Explainer(REGISTRY).body(REGISTRY.response(answer.apiKey()).schema(), version, bytes);
        return AnswerText.of(REGISTRY, tree.body().orElseThrow(), UnaryOperator.identity());
    }

    @Test
    void messagesInBytesAreRead() {
        DescribedGroupMember member = new DescribedGroupMember()
                .setMemberId("m-1")
                .setClientId("app")
                .setClientHost("/127.0.0.1")
                .setMemberMetadata(new byte[] {(byte) 0xff, 1})
                .setMemberAssignment(ConsumerProtocol.serializeAssignment(new Assignment(
                                List.of(new TopicPartition("orders", 0), new TopicPartition("orders", 1))))
                        .array());
        DescribedGroup group = new DescribedGroup()
                .setGroupId("orders")
                .setGroupState("Stable")
                .setProtocolType("consumer")
                .setProtocolData("range")
                .setMembers(List.of(member));

        assertEquals("""
                throttleTimeMs: 0
                groups:
                - errorCode: 0, groupId: "orders", groupState: "Stable", protocolType: "consumer", protocolData: "range"
                  members:
                  - memberId: "m-1", clientId: "app", clientHost: "/127.0.0.1", memberMetadata: 0xff01
                    memberMetadataError: "not decoded as ConsumerProtocolSubscription: unsupported version; \
                the data has version -255, supported versions are 0-3"
                    memberAssignment:
                      version: 3
                      assignedPartitions:
                      - topic: "orders", partitions: [0, 1]
                      userData: null
                """, text(new DescribeGroupsResponseData().setGroups(List.of(group)), 2));
    }

    @Test
    void numbersHaveTheirNames() {
        DescribeConfigsResult topic = new DescribeConfigsResult()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName("orders")
                .setConfigs(List.of(new DescribeConfigsResourceResult()
                        .setName("retention.ms")
                        .setValue("7")
                        .setConfigSource(ConfigSource.TOPIC_CONFIG.id())
                        .setConfigType(ConfigType.LONG.id())));

        assertEquals("""
                throttleTimeMs: 0
                results:
                - errorCode: 0, errorMessage: "", resourceType: 2 TOPIC, resourceName: "orders"
                  configs:
                  - name: "retention.ms", value: "7", readOnly: false, configSource: 1 TOPIC_CONFIG, isSensitive: false, synonyms: []
                    configType: 5 LONG, documentation: ""
                """, text(new DescribeConfigsResponseData().setResults(List.of(topic)), 3));
    }

    @Test
    void taggedFieldsAreAmongTheOthers() {
        PartitionProduceResponse partition = new PartitionProduceResponse()
                .setErrorCode((short) 6)
                .setBaseOffset(-1)
                .setCurrentLeader(new LeaderIdAndEpoch().setLeaderId(2).setLeaderEpoch(7));
        partition.unknownTaggedFields().add(new RawTaggedField(9, new byte[] {1, 2}));
        TopicProduceResponseCollection topics = new TopicProduceResponseCollection();
        topics.add(new TopicProduceResponse().setName("orders").setPartitionResponses(List.of(partition)));

        assertEquals("""
                responses:
                - name: "orders"
                  partitionResponses:
                  - index: 0, errorCode: 6 NOT_LEADER_OR_FOLLOWER, baseOffset: -1, logAppendTimeMs: -1, logStartOffset: -1
                    recordErrors: [], errorMessage: null, currentLeader: {leaderId: 2, leaderEpoch: 7}, tag 9: 0x0102
                throttleTimeMs: 0
                """, text(new ProduceResponseData().setResponses(topics), 12));
    }

    @Test
    void nothingInATextSteersTheTerminal() {
        ApiMessage answer = new DescribeLogDirsResponseData()
                .setResults(List.of(new DescribeLogDirsResponseData.DescribeLogDirsResult()
                        .setLogDir("\u001b[2J\u202e \"\\ \u00e9")
                        .setTopics(Collections.emptyList())));

        assertEquals("""
                throttleTimeMs: 0
                results:
                - errorCode: 0, logDir: "\\u001b[2J\\u202e \\"\\\\ \u00e9", topics: []
                """, text(answer, 1));
    }
}
