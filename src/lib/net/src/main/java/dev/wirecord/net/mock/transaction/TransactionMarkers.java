package dev.wirecord.net.mock.transaction;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.WriteTxnMarkersRequest;
import dev.wirecord.kafka.WriteTxnMarkersRequest.WritableTxnMarker;
import dev.wirecord.kafka.WriteTxnMarkersResponse;
import dev.wirecord.kafka.WriteTxnMarkersResponseBuilder;
import dev.wirecord.kafka.WriteTxnMarkersResponse_WritableTxnMarkerPartitionResultBuilder;
import dev.wirecord.kafka.WriteTxnMarkersResponse_WritableTxnMarkerResultBuilder;
import dev.wirecord.kafka.WriteTxnMarkersResponse_WritableTxnMarkerTopicResultBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.topic.Partition;
import dev.wirecord.net.mock.topic.Topics;
import java.util.Optional;

/** Handles WriteTxnMarkers, with which administrators abort a hanging transaction (KIP-664). */
public final class TransactionMarkers implements ApiHandler {

    private final Topics topics;
    private final Clock clock;

    /** Creates the handler for a cluster's topics. */
    public TransactionMarkers(Topics topics, Clock clock) {
        this.topics = topics;
        this.clock = clock;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(WriteTxnMarkersRequest.class, this::write);
    }

    @Override
    public void reset() {}

    private WriteTxnMarkersResponse write(WriteTxnMarkersRequest request, MockRequestContext context) {
        return new WriteTxnMarkersResponseBuilder()
                .markers(request.markers().stream()
                        .map(marker -> new WriteTxnMarkersResponse_WritableTxnMarkerResultBuilder()
                                .producerId(marker.producerId())
                                .topics(marker.topics().stream()
                                        .map(topic -> new WriteTxnMarkersResponse_WritableTxnMarkerTopicResultBuilder()
                                                .name(topic.name())
                                                .partitions(topic.partitionIndexes().stream()
                                                        .map(partition ->
                                                                new WriteTxnMarkersResponse_WritableTxnMarkerPartitionResultBuilder()
                                                                        .partitionIndex(partition)
                                                                        .errorCode(write(
                                                                                        marker,
                                                                                        topic.name(),
                                                                                        partition,
                                                                                        context)
                                                                                .code())
                                                                        .build())
                                                        .toList())
                                                .build())
                                        .toList())
                                .build())
                        .toList())
                .build();
    }

    private KafkaError write(WritableTxnMarker marker, String topic, int index, MockRequestContext context) {
        Optional<Partition> partition = topics.find(topic).flatMap(found -> found.partition(index));
        KafkaError error =
                partition.map(found -> found.check(context.broker(), -1)).orElse(KafkaError.UNKNOWN_TOPIC_OR_PARTITION);
        if (error != KafkaError.NONE) {
            return error;
        }
        if (partition.orElseThrow().replication().isUnderMinIsr()) {
            return KafkaError.NOT_ENOUGH_REPLICAS;
        }
        if (partition.orElseThrow().log().producers().stream()
                .anyMatch(producer -> producer.id() == marker.producerId()
                        && producer.epoch() <= marker.producerEpoch()
                        && producer.coordinatorEpoch() > marker.coordinatorEpoch())) {
            return KafkaError.TRANSACTION_COORDINATOR_FENCED;
        }
        try {
            partition
                    .orElseThrow()
                    .log()
                    .endTransaction(
                            marker.producerId(),
                            marker.producerEpoch(),
                            marker.transactionResult(),
                            marker.coordinatorEpoch(),
                            clock.millis());
            partition.orElseThrow().changed();
            return KafkaError.NONE;
        } catch (ApiErrorException e) {
            return e.error();
        }
    }
}
