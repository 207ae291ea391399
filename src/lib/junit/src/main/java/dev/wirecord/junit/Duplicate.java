package dev.wirecord.junit;

import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.TopicPartition;
import dev.wirecord.record.Record;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A record with the key and value of an earlier one in its topic.
 *
 * @param original the first such record
 * @param isRetry whether they also have the same timestamp, as when a producer retries a batch
 */
record Duplicate(Position original, Position copy, boolean isRetry) {

    /** The position of a record. */
    record Position(TopicPartition partition, long offset) {
        @Override
        public String toString() {
            return "offset " + offset + " of " + partition;
        }
    }

    private record Content(
            String topic,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value) {}

    private record First(Position position, long timestamp) {}

    /** Returns the duplicates among the records that a read_committed consumer sees. */
    static List<Duplicate> findAll(MockProbe probe) {
        Map<Content, First> firsts = new HashMap<>();
        List<Duplicate> found = new ArrayList<>();
        for (TopicPartition partition : probe.endOffsets().keySet()) {
            for (Record record : probe.committedRecords(partition, 0)) {
                Position position = new Position(partition, record.offset());
                First first = firsts.putIfAbsent(
                        new Content(partition.topic(), record.key(), record.value()),
                        new First(position, record.timestamp()));
                if (first != null) {
                    found.add(new Duplicate(first.position(), position, first.timestamp() == record.timestamp()));
                }
            }
        }
        return found;
    }

    String topic() {
        return copy.partition().topic();
    }

    /** Returns this duplicate with its records exchanged. Across partitions, offsets do not tell which came first. */
    Duplicate reversed() {
        return new Duplicate(copy, original, isRetry);
    }
}
