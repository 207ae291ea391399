package dev.wirecord.junit;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.TopicPartition;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;

/**
 * Tracks the sequence numbers of the idempotent producers that outlive a run. A producer that runs out of retries does not reuse
 * the numbers of the failed batch, so its first batch in the next run would get OUT_OF_ORDER_SEQUENCE_NUMBER as a second fault.
 * Thread-safe.
 */
final class ProducerSequences {

    private record Producer(TopicPartition partition, long id) {}

    private record Next(short epoch, int sequence) {}

    private static final BinaryOperator<Next> LATER =
            BinaryOperator.maxBy(Comparator.comparingInt(Next::epoch).thenComparingInt(Next::sequence));

    private final MockProbe probe;
    private final Map<Producer, Next> next = new ConcurrentHashMap<>();

    ProducerSequences(MockProbe probe) {
        this.probe = probe;
    }

    /** Notes the batches of a request, including those that a fault will reject. */
    void onRequest(ProduceRequest request) {
        for (ProduceRequest.TopicProduceData topic : request.topicData()) {
            for (ProduceRequest.PartitionProduceData data : topic.partitionData()) {
                add(
                        Partitions.of(topic.name(), topic.topicId(), data.index(), probe),
                        Objects.requireNonNullElse(data.records(), Records.EMPTY));
            }
        }
    }

    private void add(TopicPartition partition, Records records) {
        try {
            for (RecordBatch batch : records) {
                if (batch.producerId() >= 0) {
                    next.merge(
                            new Producer(partition, batch.producerId()),
                            new Next(batch.producerEpoch(), (batch.lastSequence() + 1) & Integer.MAX_VALUE),
                            LATER);
                }
            }
        } catch (CorruptBatchException ignored) {
            // The mock rejects the batch with the error of a real broker.
        }
    }

    /** Lets each producer continue after the last batch that it has sent, whether or not that was written. */
    void allowNext() {
        next.forEach((producer, start) ->
                probe.allowSequence(producer.partition(), producer.id(), start.epoch(), start.sequence()));
    }
}
