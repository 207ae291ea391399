package org.example.frontend;

import static dev.wirecord.conversation.KafkaError.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.*;
import dev.wirecord.kafka.MetadataRequest.MetadataRequestTopic;
import dev.wirecord.kafka.ProduceRequest.*;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.record.*;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's rules for producers, with single requests. */
class ProducersTest {
    private FrontEndProcess broker;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        broker = new FrontEndProcess(directory, Main.class);
        var orders = MetadataRequestTopic.builder().name("orders").build();
        try (var client = KafkaConnection.open(broker.address())) {
            client.send(MetadataRequest.builder().topics(List.of(orders)).build())
                    .join();
        }
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void idsAndTheLastFiveBatchesSurviveARestart() throws Exception {
        long id = newProducerId();
        for (int i = 0; i < 6; i++) {
            // An unknown producer may start anywhere.
            assertStoredAt(i, batch(id, 0, 100 + i));
        }

        broker.killAndRestart();

        assertNotEquals(id, newProducerId());
        for (int i = 1; i < 6; i++) {
            assertStoredAt(i, batch(id, 0, 100 + i));
        }
        assertRejected(OUT_OF_ORDER_SEQUENCE_NUMBER, 0, batch(id, 0, 100));
        assertRejected(OUT_OF_ORDER_SEQUENCE_NUMBER, 0, batch(id, 0, 107));
        assertStoredAt(6, batch(id, 0, 106));
    }

    @Test
    void sequenceNumbersWrapAroundAndRestartInANewEpoch() {
        assertStoredAt(0, batch(7, 0, Integer.MAX_VALUE));
        assertStoredAt(1, batch(7, 0, 0));
        assertRejected(OUT_OF_ORDER_SEQUENCE_NUMBER, 0, batch(7, 1, 1));
        assertStoredAt(2, batch(7, 1, 0));
        assertRejected(INVALID_PRODUCER_EPOCH, 0, batch(7, 0, 0));
    }

    @Test
    void invalidBatchesAreNotStored() {
        byte[] corrupt = new byte[batch(7, 0, 0).sizeInBytes()];
        batch(7, 0, 0).buffer().get(corrupt);
        corrupt[corrupt.length - 2] ^= 1;

        assertRejected(UNKNOWN_TOPIC_OR_PARTITION, Topics.DEFAULT_PARTITIONS, batch(7, 0, 0));
        assertRejected(INVALID_RECORD, 0, Records.EMPTY);
        assertRejected(CORRUPT_MESSAGE, 0, Records.of(corrupt));
        assertStoredAt(0, batch(7, 0, 0));
    }

    @Test
    void acksOtherThanAllOneOrZeroAreRejected() {
        assertEquals(INVALID_REQUIRED_ACKS.code(), produce(0, 2, batch(7, 0, 0)).errorCode());
        assertStoredAt(0, batch(7, 0, 1));
    }

    @Test
    void aSearchByTimeFindsABatchWithoutAMaxTimestamp() {
        Records built = new RecordBatchBuilder()
                .append(1000, null, new byte[1])
                .append(2000, null, new byte[1])
                .build();
        ByteBuffer bytes =
                ByteBuffer.allocate(built.sizeInBytes()).put(built.buffer()).flip();
        // A batch has its checksum at byte 17, of all bytes from 21, and its max timestamp at 35.
        var checksum = new CRC32C();
        checksum.update(bytes.putLong(35, -1).duplicate().position(21));
        assertStoredAt(0, Records.of(bytes.putInt(17, (int) checksum.getValue())));

        var query = ListOffsetsRequest.ListOffsetsPartition.builder().timestamp(1500);
        var topic = ListOffsetsRequest.ListOffsetsTopic.builder().name("orders").partitions(List.of(query.build()));
        try (var client = KafkaConnection.open(broker.address())) {
            var response = client.send(
                    ListOffsetsRequest.builder().topics(List.of(topic.build())).build());
            assertEquals(1, response.join().topics().get(0).partitions().get(0).offset());
        }
    }

    private long newProducerId() {
        try (var client = KafkaConnection.open(broker.address())) {
            return client.send(InitProducerIdRequest.builder()
                            .transactionalId(null)
                            .build())
                    .join()
                    .producerId();
        }
    }

    private static Records batch(long producerId, int epoch, int sequence) {
        return new RecordBatchBuilder()
                .producer(producerId, (short) epoch, sequence)
                .append(0, null, new byte[100])
                .build();
    }

    private void assertStoredAt(long offset, Records batch) {
        var result = produce(0, batch);
        assertEquals(NONE.code(), result.errorCode(), result.errorMessage());
        assertEquals(offset, result.baseOffset());
    }

    private void assertRejected(KafkaError error, int partition, Records batch) {
        assertEquals(error.code(), produce(partition, batch).errorCode());
    }

    private ProduceResponse.PartitionProduceResponse produce(int partition, Records batch) {
        return produce(partition, -1, batch);
    }

    private ProduceResponse.PartitionProduceResponse produce(int partition, int acks, Records batch) {
        var data = PartitionProduceData.builder().index(partition).records(batch);
        var topic = TopicProduceData.builder().name("orders").partitionData(List.of(data.build()));
        var request = ProduceRequest.builder().acks((short) acks).topicData(List.of(topic.build()));
        // A connection for each, because after an error the filter chain closes it at a later sequence number.
        try (var client = KafkaConnection.open(broker.address())) {
            return client.send(request.build())
                    .join()
                    .responses()
                    .get(0)
                    .partitionResponses()
                    .get(0);
        }
    }
}
