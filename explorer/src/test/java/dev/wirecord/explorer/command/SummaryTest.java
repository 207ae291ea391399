package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.TestCapture.rows;
import static dev.wirecord.explorer.command.TestMessages.ORDERS;
import static dev.wirecord.explorer.command.TestMessages.PRODUCED_V2;
import static dev.wirecord.explorer.command.TestMessages.fetch;
import static dev.wirecord.explorer.command.TestMessages.fetched;
import static dev.wirecord.explorer.command.TestMessages.heartbeat;
import static dev.wirecord.explorer.command.TestMessages.heartbeatResponse;
import static dev.wirecord.explorer.command.TestMessages.produceV2;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Checks {@code explain --summary} on synthetic captures whose right values are known. */
class SummaryTest {

    private final TestCapture capture = new TestCapture();

    private JsonNode summary(String... filters) {
        return capture.explain(Stream.concat(Stream.of("--summary", "--json"), Stream.of(filters))
                        .toArray(String[]::new))
                .json();
    }

    @Test
    void clientsHaveTheirSoftwareAndRemovedVersions() {
        ApiVersionsRequestData versions =
                new ApiVersionsRequestData().setClientSoftwareName("librdkafka").setClientSoftwareVersion("1.9.2");
        capture.connect("app", 2)
                .call(1, 2, 3, versions, new ApiVersionsResponseData())
                .call(3, 4, 0, heartbeat("g", "m", 1), heartbeatResponse(Errors.NONE));
        capture.connect("old", 2)
                .request(1, 0, 2, produceV2())
                .response(2, PRODUCED_V2.formatted(0))
                .request(3, 0, 3, "ffff" + produceV2())
                .response(4, PRODUCED_V2.formatted(0))
                .request(5, 7, 1, "00000001")
                .response(6, "0000 00000000");

        JsonNode clients = summary().get("clients");

        assertEquals(
                List.of("old 192.0.2.1 null null 3", "app 192.0.2.1 librdkafka 1.9.2 2"),
                rows(clients, "clientId", "host", "softwareName", "softwareVersion", "requests"));
        assertEquals(
                List.of("Produce 2 3 1", "ControlledShutdown 1 null 1"),
                rows(clients.at("/0/removedVersions"), "api", "version", "minVersion", "requests"));
        assertEquals(0, clients.at("/1/removedVersions").size());
        assertEquals(List.of("librdkafka 1"), rows(summary("--group", "g").get("clients"), "softwareName", "requests"));
        assertTrue(capture.explain("--summary").out().contains("Produce v2 (needs v3)"));
    }

    @Test
    void percentilesAreWithinOnePercent() {
        TestCapture.Connection connection = capture.connect("app", 2);
        long[] latencies = new Random(1).longs(1_000, 0, 150).map(n -> n * n).toArray();
        for (int i = 0; i < latencies.length; i++) {
            connection.call(
                    i * 30_000L, i * 30_000L + latencies[i], 4, heartbeat("g", "m", 1), heartbeatResponse(Errors.NONE));
        }
        Arrays.sort(latencies);

        JsonNode row = summary().at("/latencies/0");

        assertEquals(1_000, row.get("count").asInt());
        assertEquals((double) latencies[499], row.get("p50Ms").asDouble(), latencies[499] / 100.0);
        assertEquals((double) latencies[949], row.get("p95Ms").asDouble(), latencies[949] / 100.0);
        assertEquals((double) latencies[989], row.get("p99Ms").asDouble(), latencies[989] / 100.0);
        assertEquals(latencies[999], row.get("maxMs").asLong());
    }

    @Test
    void longPollsAndThrottledResponsesAreApart() {
        capture.connect("app", 2)
                .call(0, 3, 13, fetch(0, ORDERS), fetched(0, 2))
                .call(10, 14, 13, fetch(1), fetched(1, 2))
                // The consumer has caught up, so this one waited until a record arrived.
                .call(20, 320, 13, fetch(2), fetched(2, 3))
                .call(400, 900, 13, fetch(3), new FetchResponseData())
                .call(1_000, 1_007, 13, fetch(4), new FetchResponseData().setThrottleTimeMs(250));
        capture.connect("app", 3).call(0, 9, 13, fetch(0, ORDERS).setMaxWaitMs(0), new FetchResponseData());

        assertEquals(
                List.of(
                        "NORMAL 192.0.2.2:9092 2 4.0 0",
                        "NORMAL 192.0.2.3:9092 1 9.0 0",
                        "LONG_POLL 192.0.2.2:9092 2 500.0 0",
                        "THROTTLED 192.0.2.2:9092 1 7.0 250"),
                rows(summary().get("latencies"), "category", "broker", "count", "maxMs", "maxThrottleMs"));
        assertEquals(1, summary("--broker", "192.0.2.3").get("latencies").size());
    }

    @Test
    void aShareFetchWaitsUnlessThePreviousOneWasFull() {
        TestCapture.Connection connection = capture.connect("app", 2);
        int[] acquired = {10, 3, 1};
        for (int i = 0; i < acquired.length; i++) {
            ShareFetchResponseData.PartitionData partition = new ShareFetchResponseData.PartitionData()
                    .setRecords(
                            fetched(0, 1).responses().get(0).partitions().get(0).records())
                    .setAcquiredRecords(
                            List.of(new ShareFetchResponseData.AcquiredRecords().setLastOffset(acquired[i] - 1)));
            ShareFetchResponseData response = new ShareFetchResponseData();
            response.responses()
                    .add(new ShareFetchResponseData.ShareFetchableTopicResponse()
                            .setTopicId(ORDERS)
                            .setPartitions(List.of(partition)));
            ShareFetchRequestData request = new ShareFetchRequestData()
                    .setShareSessionEpoch(i)
                    .setMaxWaitMs(500)
                    .setMinBytes(1)
                    .setMaxRecords(10);
            connection.call(i * 1_000L, i * 1_001L + 1, 1, request, response);
        }

        assertEquals(
                List.of("NORMAL 2 2.0", "LONG_POLL 1 3.0"),
                rows(summary().get("latencies"), "category", "count", "maxMs"));
    }

    /** A member of the classic group "g", whose client id and member id are the same. */
    private final class Member {

        private final String id;
        private final TestCapture.Connection connection;

        Member(String id) {
            this.id = id;
            this.connection = capture.connect(id, 2);
        }

        Member requestId(long at) {
            connection.call(
                    at,
                    at + 1,
                    9,
                    new JoinGroupRequestData().setGroupId("g"),
                    new JoinGroupResponseData()
                            .setErrorCode(Errors.MEMBER_ID_REQUIRED.code())
                            .setMemberId(id));
            return this;
        }

        Member join(long from, long to, int generation, String reason, String... members) {
            JoinGroupResponseData response =
                    new JoinGroupResponseData().setGenerationId(generation).setMemberId(id);
            Stream.of(members)
                    .forEach(member -> response.members()
                            .add(new JoinGroupResponseData.JoinGroupResponseMember().setMemberId(member)));
            SyncGroupRequestData sync =
                    new SyncGroupRequestData().setGroupId("g").setMemberId(id).setGenerationId(generation);
            connection
                    .call(
                            from,
                            to,
                            9,
                            new JoinGroupRequestData()
                                    .setGroupId("g")
                                    .setMemberId(id)
                                    .setReason(reason),
                            response)
                    .call(to + 2, to + 10, 5, sync, new SyncGroupResponseData());
            return this;
        }

        Member learnOfRebalance(long at, int generation) {
            connection.call(
                    at - 1, at, 4, heartbeat("g", id, generation), heartbeatResponse(Errors.REBALANCE_IN_PROGRESS));
            return this;
        }

        void leave(long at, String reason) {
            LeaveGroupRequestData.MemberIdentity member =
                    new LeaveGroupRequestData.MemberIdentity().setMemberId(id).setReason(reason);
            connection.call(
                    at,
                    at + 1,
                    5,
                    new LeaveGroupRequestData().setGroupId("g").setMembers(List.of(member)),
                    new LeaveGroupResponseData());
        }
    }

    @Test
    void classicRebalancesHaveTheirTriggers() {
        Member a = new Member("a").requestId(1).join(100, 200, 1, "has an id", "a");
        // The trigger's response comes last.
        Member b = new Member("b").requestId(900).join(1_000, 1_301, 2, "has an id");
        a.learnOfRebalance(1_100, 1).join(1_200, 1_300, 2, "already rebalancing", "a", "b");
        // A follower gets the current generation without a rebalance.
        b.join(1_500, 1_501, 2, "again").join(2_000, 2_300, 3, "subscription changed");
        a.learnOfRebalance(2_100, 2).join(2_200, 2_300, 3, "already rebalancing", "a", "b");
        // The session of b expires.
        a.learnOfRebalance(50_000, 3)
                .join(50_100, 50_200, 4, "already rebalancing", "a")
                .leave(60_000, "closing");
        new Member("c").requestId(69_000).join(70_000, 70_100, 6, "has an id", "c");

        List<String> expected = List.of(
                "1 MEMBER_JOINED JoinGroup v9 a null 110.0",
                "2 MEMBER_JOINED JoinGroup v9 b null 310.0",
                "3 MEMBER_REJOINED JoinGroup v9 b subscription changed 310.0",
                "4 NOT_VISIBLE Heartbeat v4 a null 210.0",
                "null MEMBER_LEFT LeaveGroup v5 a closing null",
                "6 MEMBER_JOINED JoinGroup v9 c null 110.0");
        for (JsonNode summary : List.of(summary(), summary("--only", "Heartbeat"))) {
            JsonNode rebalances = summary.at("/groups/0/rebalances");
            assertEquals(
                    expected, rows(rebalances, "generation", "cause", "request", "clientId", "reason", "durationMs"));
            assertEquals("[\"b\"]", rebalances.at("/3/missingMembers").toString());
        }
        assertEquals(0, summary("--group", "other").get("groups").size());
    }

    private static void consumerHeartbeat(
            TestCapture.Connection member, long at, String id, int sent, int received, String... topics) {
        member.call(
                at,
                at + 1,
                1,
                new ConsumerGroupHeartbeatRequestData()
                        .setGroupId("g")
                        .setMemberId(id)
                        .setMemberEpoch(sent)
                        .setSubscribedTopicNames(topics.length == 0 ? null : List.of(topics)),
                new ConsumerGroupHeartbeatResponseData().setMemberId(id).setMemberEpoch(received));
    }

    @Test
    void consumerAndShareGroupsRebalanceWhenTheEpochChanges() {
        TestCapture.Connection a = capture.connect("a", 2);
        TestCapture.Connection b = capture.connect("b", 2);
        consumerHeartbeat(a, 10, "a", 5, 5);
        consumerHeartbeat(b, 100, "b", 0, 6, "orders");
        consumerHeartbeat(a, 200, "a", 5, 6);
        consumerHeartbeat(b, 300, "b", 6, 6, "orders");
        consumerHeartbeat(b, 400, "b", 6, 7, "orders", "invoices");
        consumerHeartbeat(a, 500, "a", 6, 7);
        consumerHeartbeat(b, 600, "b", -1, -1);
        consumerHeartbeat(a, 700, "a", 7, 8);
        consumerHeartbeat(a, 800, "a", 8, 9);
        consumerHeartbeat(a, 900, "a", -2, -2);
        a.call(
                1_000,
                1_002,
                1,
                new ShareGroupHeartbeatRequestData().setGroupId("s").setMemberId("a"),
                new ShareGroupHeartbeatResponseData().setMemberEpoch(1));

        JsonNode groups = summary().get("groups");

        assertEquals(List.of("g consumer 4", "s share 1"), rows(groups, "group", "type", "rebalanceCount"));
        assertEquals(
                List.of(
                        "6 MEMBER_JOINED b 101.0",
                        "7 SUBSCRIPTION_CHANGED b 101.0",
                        "8 MEMBER_LEFT b 101.0",
                        "9 NOT_VISIBLE a 0.0"),
                rows(groups.at("/0/rebalances"), "generation", "cause", "memberId", "durationMs"));
    }

    @Test
    void limitsAreReported() {
        TestCapture.Connection member = capture.connect("a", 2);
        for (int epoch = 1; epoch <= 60; epoch++) {
            consumerHeartbeat(member, epoch * 2L, "a", epoch, epoch + 1);
        }
        for (int i = 0; i < 1_004; i++) {
            capture.connect("client-" + i, 2)
                    .call(200, 201, 4, heartbeat("group-" + i, "m", 1), heartbeatResponse(Errors.NONE));
        }
        capture.connect("old", 2).request(300, 0, 2, produceV2());

        JsonNode summary = summary();

        assertEquals(60, summary.at("/groups/0/rebalanceCount").asInt());
        assertEquals(50, summary.at("/groups/0/rebalances").size());
        assertEquals("old", summary.at("/clients/0/clientId").asText());
        assertTrue(
                summary.get("warnings").toString().contains("limited to 1,000 clients; requests of further ones: 5."));
        assertTrue(
                summary.get("warnings").toString().contains("limited to 1,000 groups; requests of further ones: 5."));
        assertEquals(1, summary("--group", "group-1003").get("groups").size());
    }
}
