package org.example.frontend;

import static org.example.frontend.Lists.map;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.kafka.*;
import dev.wirecord.kafka.ProduceRequest.PartitionProduceData;
import dev.wirecord.kafka.ProduceResponse.*;
import dev.wirecord.net.filter.FilterContext;
import dev.wirecord.record.*;
import java.util.*;
import java.util.concurrent.CompletionStage;

/** Handles InitProducerId and Produce. */
record ProduceApis(Topics topics, StateStore state, Committer committer) {
    private static final String NEXT_PRODUCER_ID = "next-producer-id";

    CompletionStage<InitProducerIdResponse> initProducerId(InitProducerIdRequest request, FilterContext context) {
        if (request.transactionalId() != null) {
            return context.reject(KafkaError.INVALID_REQUEST);
        }
        // If a restart reused an id, one producer's batches would be dropped as retries of another's.
        long id = state.get(NEXT_PRODUCER_ID).map(Long::parseLong).orElse(0L);
        state.put(NEXT_PRODUCER_ID, Long.toString(id + 1));
        return state.afterCommit(InitProducerIdResponse.builder().producerId(id).build());
    }

    CompletionStage<ProduceResponse> produce(ProduceRequest request, FilterContext context) {
        if (request.acks() < -1 || request.acks() > 1) {
            return context.reject(KafkaError.INVALID_REQUIRED_ACKS);
        }
        List<Log> logs = new ArrayList<>();
        var response = ProduceResponse.builder().responses(map(request.topicData(), topic -> {
            var results = map(topic.partitionData(), data -> append(topic.name(), data, logs));
            return TopicProduceResponse.builder()
                    .name(topic.name())
                    .partitionResponses(results)
                    .build();
        }));
        // The state too, because the topic may be new.
        return committer.commit(logs).thenCombine(state.afterCommit(response.build()), (done, result) -> result);
    }

    private PartitionProduceResponse append(String topic, PartitionProduceData data, List<Log> toCommit) {
        var result = PartitionProduceResponse.builder().index(data.index());
        try {
            Topics.Partition partition = topics.partition(topic, data.index());
            RecordBatch batch = onlyBatch(Objects.requireNonNullElse(data.records(), Records.EMPTY));
            OptionalLong original = partition.producers().check(batch);
            long baseOffset = original.orElseGet(() -> partition.log().append(batch));
            if (original.isEmpty()) {
                partition.producers().add(batch, baseOffset);
            }
            // A retry waits too, because its original may not be durable yet.
            toCommit.add(partition.log());
            result.baseOffset(baseOffset).logStartOffset(0);
        } catch (ApiException e) {
            result.baseOffset(-1).errorCode(e.code).errorMessage(e.getMessage());
        } catch (CorruptBatchException e) {
            result.baseOffset(-1).errorCode(KafkaError.CORRUPT_MESSAGE.code()).errorMessage(e.getMessage());
        }
        return result.build();
    }

    /** Checks the header and the checksum. The records stay compressed. */
    private static RecordBatch onlyBatch(Records records) throws ApiException {
        for (RecordBatch batch : records) {
            boolean isOnly = batch.sizeInBytes() == records.sizeInBytes();
            boolean isPlain = batch.magic() == 2 && !batch.isControl() && !batch.isTransactional();
            long offsets = batch.lastOffset() - batch.baseOffset() + 1;
            if (isOnly && isPlain && offsets > 0 && offsets == batch.recordCount()) {
                return batch.requireValid();
            }
        }
        throw new ApiException(
                KafkaError.INVALID_RECORD, "records must be one non-transactional batch of magic 2 without gaps");
    }
}
