package dev.wirecord.net.filter;

import static dev.wirecord.type.Changes.each;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequest.PartitionProduceData;
import dev.wirecord.kafka.ProduceRequest.TopicProduceData;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.kafka.ProduceResponse.PartitionProduceResponse;
import dev.wirecord.kafka.ProduceResponse.TopicProduceResponse;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_BatchIndexAndErrorMessageBuilder;
import dev.wirecord.kafka.ProduceResponse_PartitionProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_TopicProduceResponseBuilder;
import dev.wirecord.net.internal.fetch.TopicKey;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Maps the records of one Produce request, forwards the partitions that pass, and adds the others' errors to the response. */
final class ProduceMapping {

    /** More than fit into a producer's request by default. A message is ten times as long as a partition without records. */
    private static final int MAX_PARTITIONS_WITH_MESSAGE = 20_000;

    private final Request request;
    private final SelectedTopics selected;
    private final BatchMapper batches;
    private final Map<TopicKey, Map<Integer, PartitionProduceResponse>> errors = new LinkedHashMap<>();

    private int errorCount;

    ProduceMapping(Request request, SelectedTopics selected, BatchMapper batches) {
        this.request = request;
        this.selected = selected;
        this.batches = batches;
    }

    @SuppressWarnings("ReferenceEquality") // the same list is unchanged, without comparing its records
    CompletionStage<Response> send(Next next) {
        Request plain = request.with(Codecs.CATALOG);
        ProduceRequest body = (ProduceRequest) plain.body();
        // Two passes, so that a partition that occurs twice is not stored by one entry and rejected by the other.
        List<TopicProduceData> passed = each(each(body.topicData(), this::map), this::withoutFailed);
        if (passed.isEmpty() && !errors.isEmpty()) {
            return CompletableFuture.completedFuture(
                    request.expectsResponse()
                            ? plain.respond(withErrors(new ProduceResponseBuilder().build()))
                                    .with(request)
                            : Response.disconnect());
        }
        Request forwarded = passed == body.topicData()
                ? request
                : plain.withBody(ProduceRequestBuilder.from(body)
                                .topicData(passed)
                                .build())
                        .with(request.codecs());
        CompletionStage<Response> response = next.send(forwarded);
        return errors.isEmpty() ? response : response.thenApply(this::merge);
    }

    private TopicProduceData map(TopicProduceData topic) {
        if (!selected.contains(topic.name(), topic.topicId())) {
            return topic;
        }
        return withPartitions(topic, each(topic.partitionData(), partition -> map(topic, partition)));
    }

    private PartitionProduceData map(TopicProduceData topic, PartitionProduceData partition) {
        String name = selected.nameOf(topic.name(), topic.topicId());
        BatchMapper.Result result =
                name == null ? BatchMapper.Result.failed(RecordFailure.UNRESOLVED) : map(name, partition.records());
        if (result.failures().isEmpty()) {
            return result.isChanged()
                    ? ProduceRequestBuilder.change(partition)
                            .records(Records.viewOf(result.bytes()))
                            .build()
                    : partition;
        }
        RecordFailure first = result.failures().get(0);
        if (name != null && first.cause() != null) {
            first.log(request, name, partition.index());
        }
        errors.computeIfAbsent(new TopicKey(topic.name(), topic.topicId()), key -> new LinkedHashMap<>())
                .computeIfAbsent(partition.index(), index -> error(index, result.failures()));
        return partition;
    }

    /** Accepts only what a broker accepts, so that nothing that the mapper has not seen depends on the broker's checks. */
    private BatchMapper.Result map(String topic, @Nullable Records records) {
        if (records == null) {
            return invalid("records must not be null");
        }
        RecordBatch batch;
        try {
            Iterator<RecordBatch> all = records.iterator();
            if (!all.hasNext()) {
                return invalid("records must contain a complete batch");
            }
            batch = all.next();
        } catch (CorruptBatchException e) {
            return BatchMapper.Result.failed(RecordFailure.ofBatch(KafkaError.CORRUPT_MESSAGE, e.reason()));
        }
        if (batch.sizeInBytes() != records.sizeInBytes()) {
            return invalid("records must contain only one batch per partition");
        }
        if (batch.magic() != 2) {
            return invalid("magic must be 2, but was " + batch.magic());
        }
        if (batch.isControl()) {
            return invalid("a producer must not write control records");
        }
        if (batch.recordCount() <= 0) {
            return invalid("record count must be positive, but was " + batch.recordCount());
        }
        return batches.map(topic, batch, offset -> true, false);
    }

    private static BatchMapper.Result invalid(String message) {
        return BatchMapper.Result.failed(RecordFailure.ofBatch(KafkaError.INVALID_RECORD, message));
    }

    private PartitionProduceResponse error(int partition, List<RecordFailure> failures) {
        return new ProduceResponse_PartitionProduceResponseBuilder()
                .index(partition)
                .errorCode(failures.get(0).error().code())
                .errorMessage(
                        errorCount++ < MAX_PARTITIONS_WITH_MESSAGE
                                ? failures.get(0).message()
                                : null)
                .baseOffset(-1)
                .recordErrors(failures.stream()
                        .filter(failure -> !failure.isOfBatch())
                        .map(failure -> new ProduceResponse_BatchIndexAndErrorMessageBuilder()
                                .batchIndex(failure.index())
                                .batchIndexErrorMessage(failure.message())
                                .build())
                        .toList())
                .build();
    }

    private @Nullable TopicProduceData withoutFailed(TopicProduceData topic) {
        Map<Integer, PartitionProduceResponse> failed = errors.get(new TopicKey(topic.name(), topic.topicId()));
        if (failed == null) {
            return topic;
        }
        List<PartitionProduceData> rest = topic.partitionData().stream()
                .filter(partition -> !failed.containsKey(partition.index()))
                .toList();
        return rest.isEmpty() ? null : withPartitions(topic, rest);
    }

    @SuppressWarnings("ReferenceEquality") // the same list is unchanged
    private static TopicProduceData withPartitions(TopicProduceData topic, List<PartitionProduceData> partitions) {
        return partitions == topic.partitionData()
                ? topic
                : ProduceRequestBuilder.change(topic).partitionData(partitions).build();
    }

    private Response merge(Response response) {
        if (!response.hasBody()) {
            // A producer with acks=0 can only learn of an error from the closed connection, as with a broker.
            return Response.disconnect();
        }
        Request plain = request.with(Codecs.CATALOG);
        ResponseFrame<?> frame = response.with(plain).decode();
        return Response.encode(plain, frame.header(), withErrors((ProduceResponse) frame.body()))
                .with(request);
    }

    private ProduceResponse withErrors(ProduceResponse response) {
        List<TopicProduceResponse> topics = new ArrayList<>();
        for (TopicProduceResponse topic : response.responses()) {
            List<PartitionProduceResponse> partitions = new ArrayList<>(topic.partitionResponses());
            Map<Integer, PartitionProduceResponse> failed = errors.remove(new TopicKey(topic.name(), topic.topicId()));
            if (failed != null) {
                partitions.addAll(failed.values());
            }
            topics.add(ProduceResponseBuilder.change(topic)
                    .partitionResponses(partitions)
                    .build());
        }
        errors.forEach((topic, failed) -> topics.add(new ProduceResponse_TopicProduceResponseBuilder()
                .name(topic.name())
                .topicId(topic.id())
                .partitionResponses(List.copyOf(failed.values()))
                .build()));
        return ProduceResponseBuilder.from(response).responses(topics).build();
    }
}
