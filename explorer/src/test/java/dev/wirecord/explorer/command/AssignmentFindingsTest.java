package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.TestMessages.heartbeat;
import static dev.wirecord.explorer.command.TestMessages.heartbeatResponse;
import static dev.wirecord.explorer.command.TestMessages.leaders;
import static dev.wirecord.explorer.command.TestMessages.lookup;
import static dev.wirecord.explorer.command.TestMessages.produce;
import static dev.wirecord.explorer.command.TestMessages.produced;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explorer.command.TestCapture.Connection;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** Findings about the assignment of a classic group, in which "mail" subscribes to invoices and "sms" to orders. */
class AssignmentFindingsTest {

    private static final TopicPartition INVOICES_0 = new TopicPartition("invoices", 0);
    private static final TopicPartition ORDERS_0 = new TopicPartition("orders", 0);

    private final TestCapture capture = new TestCapture();
    private final Connection mail = capture.connect("mail", 2);

    private static JoinGroupResponseData.JoinGroupResponseMember member(
            String id, String topic, TopicPartition... owned) {
        Subscription subscription = new Subscription(List.of(topic), null, List.of(owned));
        return new JoinGroupResponseData.JoinGroupResponseMember()
                .setMemberId(id)
                .setMetadata(Utils.toArray(ConsumerProtocol.serializeSubscription(subscription)));
    }

    private static SyncGroupRequestData.SyncGroupRequestAssignment assign(String id, TopicPartition... partitions) {
        return new SyncGroupRequestData.SyncGroupRequestAssignment()
                .setMemberId(id)
                .setAssignment(
                        Utils.toArray(ConsumerProtocol.serializeAssignment(new Assignment(List.of(partitions)))));
    }

    private void rebalance(
            JoinGroupResponseData.JoinGroupResponseMember sms,
            SyncGroupRequestData.SyncGroupRequestAssignment... assignments) {
        var joined = new JoinGroupResponseData()
                .setGenerationId(1)
                .setProtocolName("roundrobin")
                .setMembers(List.of(member("mail-1", "invoices"), sms));
        var sync =
                new SyncGroupRequestData().setGroupId("app").setGenerationId(1).setAssignments(List.of(assignments));
        mail.call(10, 11, 5, new JoinGroupRequestData().setGroupId("app").setProtocolType("consumer"), joined)
                .call(20, 21, 3, sync, new SyncGroupResponseData());
    }

    private void beat(int second) {
        mail.call(
                second * 1_000L + 20,
                second * 1_000L + 21,
                4,
                heartbeat("app", "mail-1", 1),
                heartbeatResponse(Errors.NONE));
    }

    @Test
    void aSubscribedTopicStaysUnassigned() {
        rebalance(member("sms-1", "orders"), assign("mail-1", INVOICES_0), assign("sms-1"));
        beat(3);
        capture.findings().assertNone();
        beat(12);
        capture.findings()
                .assertFirst(
                        "TOPIC_UNASSIGNED",
                        "group app was assigned topic orders for 12.0 s",
                        "member sms-1",
                        "different subscriptions")
                .assertEvidence("assignedPartitions");
    }

    private void write(int partition, Errors error) {
        capture.connect("shop", 2).call(1_000, 1_001, 9, produce(), produced(partition, error));
    }

    @Test
    void aNewPartitionReceivesRecordsAndStaysUnassigned() {
        rebalance(member("sms-1", "orders"), assign("mail-1", INVOICES_0), assign("sms-1", ORDERS_0));
        write(1, Errors.NONE);
        beat(9);
        capture.findings().assertNone();

        beat(13);
        capture.findings()
                .assertFirst("TOPIC_UNASSIGNED", "partition 1 of topic orders", "group app", "metadata.max.age.ms")
                .assertEvidence("assignedPartitions");
    }

    @Test
    void recordsInAnAssignedPartitionAreHealthy() {
        rebalance(member("sms-1", "orders"), assign("mail-1", INVOICES_0), assign("sms-1", ORDERS_0));
        write(0, Errors.NONE);
        beat(13);

        capture.findings().assertNone();
    }

    @Test
    void aFailedWriteDoesNotShowThatAPartitionExists() {
        rebalance(member("sms-1", "orders"), assign("mail-1", INVOICES_0), assign("sms-1", ORDERS_0));
        write(1, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        beat(13);

        assertFalse(capture.findings().kinds().contains("TOPIC_UNASSIGNED"));
    }

    @Test
    void aMissingTopicIsReportedOnlyByItsError() {
        MetadataResponseData metadata = leaders();
        metadata.topics().find("orders").setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        mail.call(1, 2, 12, lookup(), metadata);
        rebalance(member("sms-1", "orders"), assign("mail-1", INVOICES_0), assign("sms-1"));
        beat(12);
        assertEquals(List.of("RETRIABLE_ERROR"), capture.findings().kinds());
    }

    @Test
    void moreMembersThanPartitionsAreHealthy() {
        rebalance(member("sms-1", "invoices"), assign("mail-1", INVOICES_0), assign("sms-1"));
        beat(12);
        assertTrue(capture.explain("--summary").out().contains("None. Checked: 3 requests"));
        assertEquals(
                "1 group assignment for unassigned topics",
                capture.findings().summary().at("/checked/1").asText());
    }

    @Test
    void aCooperativeRevocationIsHealthy() {
        rebalance(member("sms-1", "orders", ORDERS_0), assign("mail-1", INVOICES_0), assign("sms-1"));
        beat(12);
        capture.findings().assertNone();
    }

    @Test
    void aStaticLeaderMaySkipTheAssignment() {
        rebalance(member("sms-1", "orders"));
        beat(12);
        capture.findings().assertNone();
    }

    @Test
    void aCustomSubscriptionFormatIsNotChecked() {
        rebalance(member("sms-1", "orders").setMetadata(new byte[] {-1, -1, 7}), assign("mail-1", INVOICES_0));
        assertEquals(
                "the assignment of group app, which could not be decoded",
                capture.findings().summary().at("/unchecked/0").asText());
    }
}
