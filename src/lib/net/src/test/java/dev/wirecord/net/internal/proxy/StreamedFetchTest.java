package dev.wirecord.net.internal.proxy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.transport.FrameInput;
import dev.wirecord.net.internal.transport.StreamedFrame;
import dev.wirecord.schema.MessageSchema;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.FetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fetch responses are written, and read again after they have passed, by kafka-clients. */
class StreamedFetchTest {

    private static final MessageSchema RESPONSE =
            CodecRegistry.of(new KafkaCodecs()).response(ApiKeys.FETCH).schema();

    /** Correlation id and an empty tag section. */
    private static final int HEADER = Integer.BYTES + 1;

    @ParameterizedTest
    @ValueSource(ints = {16, 17, 18})
    void addressesAreHiddenAndAllElseStays(int version) throws IOException {
        FetchResponseData answer = answer();
        byte[] frame = frame(answer, version);

        byte[] passed = pass(frame, version, false);

        assertEquals(frame.length, passed.length);
        FetchResponseData shown = read(passed, version);
        assertEquals(
                List.of(127),
                shown.unknownTaggedFields().stream().map(field -> field.tag()).toList());
        assertEquals(0, shown.nodeEndpoints().size());
        shown.unknownTaggedFields().clear();
        FetchResponseData expected = read(frame, version);
        expected.nodeEndpoints().clear();
        assertEquals(expected, shown);
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 11, 12, 15})
    void versionsWithoutAddressesPassAsTheyAre(int version) throws IOException {
        FetchResponseData answer = answer();
        answer.nodeEndpoints().clear();
        byte[] frame = frame(answer, version);

        assertArrayEquals(frame, pass(frame, version, false));
    }

    @Test
    void aDamagedAnswerStillPassesToItsEnd() throws IOException {
        byte[] frame = frame(answer(), 17);
        int topics = Integer.BYTES + HEADER + 10;
        // Two thousand million topics.
        ByteBuffer.wrap(frame).position(topics).put(new byte[] {-1, -1, -1, -1, 7});

        assertArrayEquals(frame, pass(frame, 17, true));
    }

    private static FetchResponseData answer() {
        SimpleRecord[] records = new SimpleRecord[300];
        for (int i = 0; i < records.length; i++) {
            records[i] = new SimpleRecord(i, new byte[1000]);
        }
        PartitionData full = new PartitionData()
                .setPartitionIndex(0)
                .setHighWatermark(300)
                .setAbortedTransactions(
                        List.of(new AbortedTransaction().setProducerId(1).setFirstOffset(2)))
                .setRecords(MemoryRecords.withRecords(Compression.NONE, records));
        PartitionData moved = new PartitionData()
                .setPartitionIndex(1)
                .setErrorCode((short) 6)
                .setAbortedTransactions(null)
                .setRecords(MemoryRecords.EMPTY);
        FetchResponseData answer = new FetchResponseData()
                .setSessionId(7)
                .setResponses(List.of(new FetchableTopicResponse()
                        .setTopic("orders")
                        .setTopicId(new Uuid(1, 2))
                        .setPartitions(List.of(full, moved))));
        answer.nodeEndpoints()
                .add(new NodeEndpoint().setNodeId(3).setHost("10.0.0.3").setPort(9092));
        return answer;
    }

    private static byte[] frame(FetchResponseData answer, int version) {
        if (version >= 12) {
            answer.responses()
                    .get(0)
                    .partitions()
                    .get(1)
                    .setCurrentLeader(new LeaderIdAndEpoch().setLeaderId(3).setLeaderEpoch(9));
        }
        ByteBuffer body =
                MessageUtil.toByteBufferAccessor(answer, (short) version).buffer();
        int header = version >= 12 ? HEADER : Integer.BYTES;
        byte[] frame = new byte[Integer.BYTES + header + body.remaining()];
        ByteBuffer.wrap(frame)
                .putInt(header + body.remaining())
                .putInt(99)
                .position(Integer.BYTES + header)
                .put(body);
        return frame;
    }

    private static FetchResponseData read(byte[] frame, int version) {
        ByteBuffer body = ByteBuffer.wrap(frame, Integer.BYTES + HEADER, frame.length - Integer.BYTES - HEADER);
        return new FetchResponseData(new ByteBufferAccessor(body.slice()), (short) version);
    }

    /** What a client gets, and the copy, which is the same. */
    private static byte[] pass(byte[] frame, int version, boolean isDamaged) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteBuffer copy = ByteBuffer.allocate(frame.length);
        FrameInput in = FrameInput.responses(new ByteArrayInputStream(frame));
        in.next(Catalog.LIMITS);
        StreamedFrame passing = in.passTo(out, copy);
        if (isDamaged) {
            assertThrows(MalformedMessageException.class, () -> StreamedFetch.pass(RESPONSE, version, passing));
        } else {
            StreamedFetch.pass(RESPONSE, version, passing);
        }
        passing.end();
        assertArrayEquals(out.toByteArray(), copy.array());
        return out.toByteArray();
    }
}
