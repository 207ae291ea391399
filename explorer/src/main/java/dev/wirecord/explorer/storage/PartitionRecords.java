package dev.wirecord.explorer.storage;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import dev.wirecord.type.Uuids;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The record batches of one partition in a request or response.
 *
 * @param topic the topic name, or the topic id in versions without names
 * @param partition the partition index
 * @param records the batches
 */
record PartitionRecords(String topic, int partition, Records records) {

    /** Returns the non-empty partitions of a Produce request, a Fetch response or a ShareFetch response. */
    static List<PartitionRecords> in(Object message) {
        List<PartitionRecords> found = new ArrayList<>();
        if (message instanceof ProduceRequest produce) {
            for (var topic : produce.topicData()) {
                topic.partitionData()
                        .forEach(data -> add(found, topic.name(), topic.topicId(), data.index(), data.records()));
            }
        } else if (message instanceof FetchResponse fetch) {
            for (var topic : fetch.responses()) {
                topic.partitions()
                        .forEach(data ->
                                add(found, topic.topic(), topic.topicId(), data.partitionIndex(), data.records()));
            }
        } else if (message instanceof ShareFetchResponse fetch) {
            for (var topic : fetch.responses()) {
                topic.partitions()
                        .forEach(data -> add(found, "", topic.topicId(), data.partitionIndex(), data.records()));
            }
        }
        return found;
    }

    /** Returns the non-empty partitions of a version that Kafka 4 removed, which has no record class. */
    static List<PartitionRecords> in(FieldValues message, String topics, String topicName, String partitions) {
        List<PartitionRecords> found = new ArrayList<>();
        for (FieldValues topic : Fields.structs(message, topics)) {
            for (FieldValues data : Fields.structs(topic, partitions)) {
                add(
                        found,
                        Fields.string(topic, topicName),
                        new UUID(0, 0),
                        Fields.partition(data),
                        Fields.records(data));
            }
        }
        return found;
    }

    private static void add(
            List<PartitionRecords> found, String name, UUID id, int partition, @Nullable Records records) {
        if (records != null && !records.isEmpty()) {
            found.add(new PartitionRecords(name.isEmpty() ? Uuids.toBase64(id) : name, partition, records));
        }
    }

    /** Visits the records in order. A corrupt batch is reported, and the next one is read if it can be located. */
    void forEach(Consumer<Record> action, Consumer<String> onError) {
        try {
            for (RecordBatch batch : records) {
                try {
                    batch.forEach(action);
                } catch (CorruptBatchException e) {
                    onError.accept("The " + e.getMessage() + ".");
                }
            }
        } catch (CorruptBatchException e) {
            onError.accept("The " + e.getMessage() + ".");
        }
    }
}
