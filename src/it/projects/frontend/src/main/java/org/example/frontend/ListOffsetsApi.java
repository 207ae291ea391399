package org.example.frontend;

import static org.example.frontend.Lists.map;

import dev.wirecord.kafka.*;
import dev.wirecord.kafka.ListOffsetsRequest.ListOffsetsPartition;
import dev.wirecord.kafka.ListOffsetsResponse.*;
import dev.wirecord.record.Record;
import dev.wirecord.record.Records;
import java.util.Optional;
import java.util.stream.StreamSupport;

/** Handles ListOffsets. */
record ListOffsetsApi(Topics topics) {
    private static final long LATEST_TIMESTAMP = -1;
    private static final long EARLIEST_TIMESTAMP = -2;
    private static final long NO_TIMESTAMP = -1;

    ListOffsetsResponse listOffsets(ListOffsetsRequest request) {
        var responses = map(request.topics(), topic -> {
            var partitions = map(topic.partitions(), query -> findOffset(topic.name(), query));
            return ListOffsetsTopicResponse.builder()
                    .name(topic.name())
                    .partitions(partitions)
                    .build();
        });
        return ListOffsetsResponse.builder().topics(responses).build();
    }

    private ListOffsetsPartitionResponse findOffset(String topic, ListOffsetsPartition query) {
        var result = ListOffsetsPartitionResponse.builder().partitionIndex(query.partitionIndex());
        try {
            Log log = topics.partition(topic, query.partitionIndex()).log();
            if (query.timestamp() == EARLIEST_TIMESTAMP || query.timestamp() == LATEST_TIMESTAMP) {
                result.offset(query.timestamp() == LATEST_TIMESTAMP ? log.highWatermark() : 0);
            } else {
                firstSince(log, query.timestamp())
                        .ifPresent(record -> result.offset(record.offset()).timestamp(record.timestamp()));
            }
        } catch (ApiException e) {
            result.errorCode(e.code);
        }
        return result.build();
    }

    private static Optional<Record> firstSince(Log log, long timestamp) {
        return log.entriesFrom(0).stream()
                // Sarama left the max timestamp unset.
                .filter(entry -> entry.maxTimestamp() >= timestamp || entry.maxTimestamp() == NO_TIMESTAMP)
                .map(entry -> Records.of(log.read(entry.position(), entry.size()))
                        .iterator()
                        .next())
                .flatMap(batch -> StreamSupport.stream(batch.spliterator(), false))
                .filter(record -> record.timestamp() >= timestamp)
                .findFirst();
    }
}
