package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.TestMessages.ORDERS;
import static dev.wirecord.explorer.command.TestMessages.fetch;
import static dev.wirecord.explorer.command.TestMessages.fetched;
import static dev.wirecord.explorer.command.TestMessages.heartbeat;
import static dev.wirecord.explorer.command.TestMessages.heartbeatResponse;
import static dev.wirecord.explorer.command.TestMessages.leaders;
import static dev.wirecord.explorer.command.TestMessages.lookup;
import static dev.wirecord.explorer.command.TestMessages.produce;
import static dev.wirecord.explorer.command.TestMessages.produced;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explorer.command.TestCapture.Connection;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Findings about consumers that do not advance, and the healthy traffic that resembles them. */
class StallFindingsTest {

    private static final int SECONDS = 40;

    private final TestCapture capture = new TestCapture();
    private final Connection bill = capture.connect("bill", 2).call(1, 2, 12, lookup(), leaders("192.0.2.2"));

    private static FetchRequestData from(long offset, int epoch) {
        FetchRequestData request = fetch(epoch, ORDERS).setIsolationLevel((byte) 1);
        request.topics().get(0).partitions().get(0).setFetchOffset(offset);
        return request;
    }

    private static FetchRequestData unchanged(int epoch) {
        return fetch(epoch).setIsolationLevel((byte) 1);
    }

    private static FetchResponseData.PartitionData partition(FetchResponseData response) {
        return response.responses().get(0).partitions().get(0);
    }

    private static FetchResponseData empty(long lastStableOffset, long highWatermark) {
        FetchResponseData response = fetched(0, highWatermark);
        partition(response).setRecords(MemoryRecords.EMPTY).setLastStableOffset(lastStableOffset);
        return response;
    }

    private void everySecond(
            int seconds, IntFunction<FetchRequestData> request, IntFunction<FetchResponseData> response) {
        for (int i = 0; i <= seconds; i++) {
            bill.call(100 + i * 1_000L, 110 + i * 1_000L, 13, request.apply(i), response.apply(i));
        }
    }

    private void assertHealthy() {
        Findings findings = capture.findings();
        findings.assertNone();
        assertEquals("[]", findings.summary().get("unchecked").toString());
    }

    private void assertUndecided(String phrase) {
        Findings findings = capture.findings();
        findings.assertNone();
        String unchecked = findings.summary().get("unchecked").toString();
        assertTrue(unchecked.contains(phrase), unchecked);
    }

    @Test
    void anOpenTransactionIsNamedAlthoughTheSessionOmitsThePartition() {
        ProduceResponseData written = produced(0, Errors.NONE);
        written.responses().iterator().next().partitionResponses().get(0).setBaseOffset(5);
        capture.connect("shop", 2).call(10, 11, 9, produce().setTransactionalId("ledger-1"), written);
        everySecond(
                SECONDS, i -> i == 0 ? from(5, 0) : unchanged(i), i -> i == 0 ? empty(5, 9) : new FetchResponseData());
        Findings findings = capture.findings()
                .assertFirst(
                        "CONSUMER_STALLED",
                        "open transaction: \"bill\"",
                        "offset 5 of orders-0 for 40.0 s",
                        "high watermark reached 9",
                        "transactional id ledger-1");
        assertEquals(List.of("1 40000"), TestCapture.rows(findings.summary().get("findings"), "count", "maxWaitMs"));
        findings.assertEvidence("lastStableOffset: 5");
        capture.findings("--client", "shop").assertNone();
    }

    @Test
    void aCaptureMayStartInsideTheSession() {
        everySecond(SECONDS, i -> unchanged(700 + i), i -> empty(5, 9 + i));
        capture.findings().assertFirst("CONSUMER_STALLED", "offset 5", "reached 49", "find-hanging");
    }

    @Test
    void aShortCaptureOfAStallIsNotCalledHealthy() {
        everySecond(12, i -> from(5, -1), i -> empty(5, 9));
        assertUndecided("for the last 12.0 s of its fetches because of an open transaction");
    }

    @Test
    void shortTransactionsAreHealthy() {
        everySecond(SECONDS, i -> from(i / 4, -1), i -> empty(i / 4, 1 + i));
        assertHealthy();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPartitionThatMayHaveLeftTheSessionIsNotBlocked(boolean isRequestCaptured) {
        var orders = new FetchRequestData.ForgottenTopic().setTopicId(ORDERS).setPartitions(List.of(0));
        FetchRequestData second =
                isRequestCaptured ? unchanged(1).setForgottenTopicsData(List.of(orders)) : unchanged(2);
        everySecond(
                SECONDS,
                i -> i == 0 ? from(5, 0) : i == 1 ? second : unchanged(second.sessionEpoch() + i - 1),
                i -> i == 0 ? empty(5, 9) : new FetchResponseData());
        assertHealthy();
    }

    @Test
    void theSameRecordsAreFetchedAgainAndAgain() {
        everySecond(SECONDS, i -> from(5, -1), i -> fetched(5, 6));
        capture.findings().assertFirst("CONSUMER_STALLED", "the same records", "41 times");
    }

    @Test
    void aPrefetchBetweenTheRetriesDoesNotEndAStall() {
        everySecond(SECONDS, i -> from(i % 2 == 0 ? 5 : 6, -1), i -> i % 2 == 0 ? fetched(5, 6) : empty(6, 6));
        capture.findings().assertFirst("CONSUMER_STALLED", "the same records", "offset 5");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReconnectDoesNotEndAStallButProgressDoes(boolean advances) {
        for (long millis = 100; millis < SECONDS * 1_000; millis += 5_000) {
            Connection next = capture.connect("small", 2).call(millis, millis + 1, 13, from(5, -1), fetched(5, 6));
            if (advances) {
                next.call(millis + 2, millis + 3, 13, from(6, -1), empty(6, 6));
            }
            next.send(millis + 4, true, TestCapture.FIN);
        }
        if (advances) {
            assertHealthy();
        } else {
            capture.findings().assertFirst("CONSUMER_STALLED", "8 times on 8 connections", "size limit");
        }
    }

    @Test
    void aBatchExceedsTheFetchSize() {
        FetchResponseData response = fetched(5, 6);
        ByteBuffer batch = ((MemoryRecords) partition(response).records()).buffer();
        partition(response).setRecords(MemoryRecords.readableRecords(batch.limit(100)));
        everySecond(SECONDS, i -> from(5, -1), i -> response);
        capture.findings().assertFirst("CONSUMER_STALLED", "max.partition.fetch.bytes");
    }

    @Test
    void theLogGrowsButTheResponsesAreEmpty() {
        everySecond(SECONDS, i -> from(5, -1), i -> empty(9 + i, 9 + i));
        capture.findings().assertFirst("CONSUMER_STALLED", "receives no records");
    }

    @Test
    void aCompactedGapAtTheEndOfTheLogIsHealthy() {
        everySecond(SECONDS, i -> from(5, -1), i -> i < SECONDS ? empty(9, 9) : fetched(9, 10));
        assertHealthy();
    }

    @Test
    void aPartitionMayWaitWhileOthersFillTheResponses() {
        everySecond(SECONDS, i -> from(5, -1), i -> {
            FetchResponseData response = empty(9 + i, 9 + i);
            response.responses()
                    .get(0)
                    .setPartitions(List.of(partition(fetched(i, 99)).setPartitionIndex(1), partition(response)));
            return response;
        });
        assertHealthy();
    }

    @Test
    void aSlowConsumerIsHealthy() {
        everySecond(SECONDS, i -> from(i, -1), i -> fetched(i, 1_000 + 10 * i));
        assertHealthy();
    }

    @Test
    void aFollowerIsNoConsumer() {
        everySecond(SECONDS, i -> from(5, -1).setReplicaId(2), i -> fetched(5, 6));
        assertHealthy();
    }

    @Test
    void aPausedPartitionIsFetchedAgainWhenItIsResumed() {
        for (int minute = 0; minute < 4; minute++) {
            bill.call(100 + minute * 60_000L, 110 + minute * 60_000L, 13, from(5, -1), fetched(5, 6));
        }
        assertHealthy();
    }

    @Test
    void aMonitorReadsTheLastRecordAgainAndAgain() {
        for (long millis = 100; millis < SECONDS * 1_000; millis += 1_000) {
            bill.call(
                            millis,
                            millis + 1,
                            7,
                            new ListOffsetsRequestData().setReplicaId(-1),
                            new ListOffsetsResponseData())
                    .call(millis + 2, millis + 3, 13, from(5, -1), fetched(5, 6));
        }
        assertHealthy();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMemberThatStopsFetchingIsUndecidedUnlessItsCommitsAdvance(boolean advances) {
        bill.call(10, 11, 13, from(0, -1), fetched(0, 100));
        for (int second = 1; second <= SECONDS; second++) {
            var offset = new OffsetCommitRequestData.OffsetCommitRequestPartition()
                    .setCommittedOffset(advances ? second : 0);
            var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic()
                    .setName("orders")
                    .setPartitions(List.of(offset));
            long millis = second * 1_000L;
            bill.call(
                            millis,
                            millis + 1,
                            8,
                            new OffsetCommitRequestData().setGroupId("billing").setTopics(List.of(topic)),
                            new OffsetCommitResponseData())
                    .call(millis + 2, millis + 3, 4, heartbeat("billing", "m", 1), heartbeatResponse(Errors.NONE));
        }
        if (advances) {
            assertHealthy();
        } else {
            assertUndecided("is paused or stuck: it fetched offset 0 of orders-0 (high watermark 100)");
        }
    }

    @Test
    void partitionsBeyondTheLimitAreNotCalledHealthy() {
        for (int first = 0; first <= 20_000; first += 1_000) {
            FetchRequestData request = fetch(-1, ORDERS);
            request.topics()
                    .get(0)
                    .setPartitions(IntStream.range(first, first + 1_000)
                            .mapToObj(index -> new FetchRequestData.FetchPartition().setPartition(index))
                            .toList());
            bill.call(10 + first / 100, 11 + first / 100, 13, request, new FetchResponseData());
        }
        assertUndecided("beyond the summary's limits");
    }
}
