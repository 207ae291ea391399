package dev.wirecord.net.mock.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.FetchRequest_ForgottenTopicBuilder;
import dev.wirecord.kafka.FetchResponse.PartitionData;
import dev.wirecord.kafka.FetchResponse_PartitionDataBuilder;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import dev.wirecord.type.Uuids;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of KIP-227. */
class FetchSessionTest {

    private static final FetchTarget FIRST = target(0, 5);
    private static final FetchTarget SECOND = target(1, 7);

    private final FetchSession session = new FetchSession(1, false, List.of(FIRST, SECOND));

    private static FetchTarget target(int partition, long offset) {
        return new FetchTarget(
                "topic",
                Uuids.ZERO,
                new FetchRequest_FetchPartitionBuilder()
                        .partition(partition)
                        .fetchOffset(offset)
                        .build());
    }

    private static FetchRequest request(int epoch) {
        return new FetchRequestBuilder().sessionId(1).sessionEpoch(epoch).build();
    }

    private static PartitionData answer(KafkaError error, long highWatermark, Records records) {
        return new FetchResponse_PartitionDataBuilder()
                .errorCode(error.code())
                .highWatermark(highWatermark)
                .records(records)
                .build();
    }

    @Test
    void requestsAreCounted() {
        assertEquals(KafkaError.NONE, session.proceed(request(1), false, List.of()));
        assertEquals(KafkaError.INVALID_FETCH_SESSION_EPOCH, session.proceed(request(1), false, List.of()));
        assertEquals(KafkaError.FETCH_SESSION_TOPIC_ID_ERROR, session.proceed(request(2), true, List.of()));
        assertEquals(KafkaError.NONE, session.proceed(request(2), false, List.of()));
    }

    @Test
    void requestsNameWhatChanges() {
        FetchTarget moved = target(0, 6);
        FetchRequest forgets = new FetchRequestBuilder()
                .sessionId(1)
                .sessionEpoch(1)
                .forgottenTopicsData(List.of(new FetchRequest_ForgottenTopicBuilder()
                        .topic("topic")
                        .partitions(List.of(1))
                        .build()))
                .build();

        session.proceed(forgets, false, List.of(moved));

        assertEquals(List.of(moved), session.targets());
    }

    @Test
    void answersHaveNewsAlone() {
        PartitionData empty = answer(KafkaError.NONE, 5, Records.EMPTY);
        assertTrue(session.hasChanged(FIRST.key(), empty));
        assertFalse(session.hasChanged(FIRST.key(), empty));
        assertTrue(session.hasChanged(FIRST.key(), answer(KafkaError.NONE, 6, Records.EMPTY)));
        PartitionData failed = answer(KafkaError.NOT_LEADER_OR_FOLLOWER, -1, Records.EMPTY);
        assertTrue(session.hasChanged(FIRST.key(), failed));
        assertTrue(session.hasChanged(FIRST.key(), failed));
        assertTrue(session.hasChanged(FIRST.key(), answer(KafkaError.NONE, 6, Records.EMPTY)));
    }

    @Test
    void whoHadRecordsIsLastNextTime() {
        Records records =
                new RecordBatchBuilder().append(1, new byte[1], new byte[1]).build();

        assertTrue(session.hasChanged(FIRST.key(), answer(KafkaError.NONE, 6, records)));

        assertEquals(List.of(SECOND, FIRST), session.targets());
    }

    @Test
    void theOldestSessionGivesWay() {
        FetchSessions sessions = new FetchSessions();
        int first = sessions.begin(false, List.of()).id();
        for (int count = 1; count < 1000; count++) {
            sessions.begin(false, List.of());
        }
        assertTrue(sessions.find(first).isPresent());

        sessions.begin(false, List.of());

        assertTrue(sessions.find(first).isEmpty());
        assertTrue(sessions.find(first + 1).isPresent());
    }
}
