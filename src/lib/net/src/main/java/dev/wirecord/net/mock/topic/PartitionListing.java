package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DescribeLogDirsRequest;
import dev.wirecord.kafka.DescribeLogDirsRequest.DescribableLogDirTopic;
import dev.wirecord.kafka.DescribeLogDirsResponse;
import dev.wirecord.kafka.DescribeLogDirsResponse.DescribeLogDirsTopic;
import dev.wirecord.kafka.DescribeLogDirsResponseBuilder;
import dev.wirecord.kafka.DescribeLogDirsResponse_DescribeLogDirsPartitionBuilder;
import dev.wirecord.kafka.DescribeLogDirsResponse_DescribeLogDirsResultBuilder;
import dev.wirecord.kafka.DescribeLogDirsResponse_DescribeLogDirsTopicBuilder;
import dev.wirecord.kafka.DescribeProducersRequest;
import dev.wirecord.kafka.DescribeProducersResponse;
import dev.wirecord.kafka.DescribeProducersResponse.PartitionResponse;
import dev.wirecord.kafka.DescribeProducersResponse.ProducerState;
import dev.wirecord.kafka.DescribeProducersResponseBuilder;
import dev.wirecord.kafka.DescribeProducersResponse_PartitionResponseBuilder;
import dev.wirecord.kafka.DescribeProducersResponse_ProducerStateBuilder;
import dev.wirecord.kafka.DescribeProducersResponse_TopicResponseBuilder;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.log.ActiveProducer;
import java.util.List;
import java.util.Optional;

/** Describes the log directories and producers of partitions. */
public final class PartitionListing implements ApiHandler {

    /** The log directory of every broker. */
    public static final String LOG_DIR = "memory";

    private final Topics topics;

    /** Creates the handler for a cluster's topics. */
    public PartitionListing(Topics topics) {
        this.topics = topics;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(DescribeLogDirsRequest.class, this::describeLogs)
                .register(DescribeProducersRequest.class, this::describeProducers);
    }

    @Override
    public void reset() {}

    private DescribeLogDirsResponse describeLogs(DescribeLogDirsRequest request, MockRequestContext context) {
        List<DescribeLogDirsTopic> found = topics.all().stream()
                .map(topic -> new DescribeLogDirsResponse_DescribeLogDirsTopicBuilder()
                        .name(topic.name())
                        .partitions(topic.partitions().stream()
                                .filter(partition -> partition.replicas().contains(context.broker())
                                        && isWanted(request, topic, partition))
                                .map(partition -> new DescribeLogDirsResponse_DescribeLogDirsPartitionBuilder()
                                        .partitionIndex(partition.index())
                                        .partitionSize(
                                                partition.log(context.broker()).sizeInBytes())
                                        .build())
                                .toList())
                        .build())
                .filter(topic -> !topic.partitions().isEmpty())
                .toList();
        return new DescribeLogDirsResponseBuilder()
                .results(List.of(new DescribeLogDirsResponse_DescribeLogDirsResultBuilder()
                        .logDir(LOG_DIR)
                        .topics(found)
                        .build()))
                .build();
    }

    private static boolean isWanted(DescribeLogDirsRequest request, Topic topic, Partition partition) {
        List<DescribableLogDirTopic> requested = request.topics();
        return requested == null
                || requested.stream()
                        .anyMatch(each -> each.topic().equals(topic.name())
                                && each.partitions().contains(partition.index()));
    }

    private DescribeProducersResponse describeProducers(DescribeProducersRequest request, MockRequestContext context) {
        return new DescribeProducersResponseBuilder()
                .topics(request.topics().stream()
                        .map(topic -> new DescribeProducersResponse_TopicResponseBuilder()
                                .name(topic.name())
                                .partitions(topic.partitionIndexes().stream()
                                        .map(partition -> describeProducers(topic.name(), partition, context))
                                        .toList())
                                .build())
                        .toList())
                .build();
    }

    private PartitionResponse describeProducers(String topic, int index, MockRequestContext context) {
        Optional<Partition> partition = topics.find(topic).flatMap(found -> found.partition(index));
        KafkaError error = partition
                .map(found -> found.checkReplica(context.broker(), -1))
                .orElse(
                        TopicNames.isValid(topic)
                                ? KafkaError.UNKNOWN_TOPIC_OR_PARTITION
                                : KafkaError.INVALID_TOPIC_EXCEPTION);
        return new DescribeProducersResponse_PartitionResponseBuilder()
                .partitionIndex(index)
                .errorCode(error.code())
                .activeProducers(
                        error == KafkaError.NONE
                                ? partition.orElseThrow().log(context.broker()).producers().stream()
                                        .map(PartitionListing::describe)
                                        .toList()
                                : List.of())
                .build();
    }

    private static ProducerState describe(ActiveProducer producer) {
        return new DescribeProducersResponse_ProducerStateBuilder()
                .producerId(producer.id())
                .producerEpoch(producer.epoch())
                .lastSequence(producer.lastSequence())
                .lastTimestamp(producer.lastTimestamp())
                .coordinatorEpoch(producer.coordinatorEpoch())
                .currentTxnStartOffset(producer.transactionStart())
                .build();
    }
}
