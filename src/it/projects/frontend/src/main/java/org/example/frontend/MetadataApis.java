package org.example.frontend;

import static org.example.frontend.Lists.map;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.*;
import dev.wirecord.kafka.CreateTopicsRequest.CreatableTopic;
import dev.wirecord.kafka.CreateTopicsResponse.CreatableTopicResult;
import dev.wirecord.kafka.MetadataResponse.*;
import dev.wirecord.net.filter.FilterContext;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.*;
import java.util.concurrent.CompletionStage;

/** Handles Metadata and CreateTopics. */
record MetadataApis(Topics topics, StateStore state, InetSocketAddress address) {
    private static final List<Integer> REPLICAS = List.of(Broker.NODE_ID);
    private static final String CLUSTER_ID = "cluster-id";

    CompletionStage<MetadataResponse> describe(MetadataRequest request, FilterContext context) {
        // Version 0 has no null, and asks for all topics with an empty list.
        var requested = request.topics();
        boolean wantsAll = requested == null || (context.apiVersion() == 0 && requested.isEmpty());
        var names = wantsAll ? topics.names() : map(requested, topic -> topic.name());
        var self = MetadataResponseBroker.builder().nodeId(Broker.NODE_ID);
        self.host(address.getHostString()).port(address.getPort());
        return state.afterCommit(MetadataResponse.builder()
                .brokers(List.of(self.build()))
                .clusterId(clusterId())
                .controllerId(Broker.NODE_ID) // Admin clients and kafkajs's idempotent producer need one.
                .topics(map(names, name -> describe(name, request.allowAutoTopicCreation())))
                .build());
    }

    /** Returns the stored id, or a new one in Kafka's format: 16 bytes in URL-safe Base64. */
    private String clusterId() {
        if (state.get(CLUSTER_ID).isEmpty()) {
            byte[] id = new byte[16];
            new SecureRandom().nextBytes(id);
            state.put(CLUSTER_ID, Base64.getUrlEncoder().withoutPadding().encodeToString(id));
        }
        return state.get(CLUSTER_ID).orElseThrow();
    }

    private MetadataResponseTopic describe(String name, boolean allowsCreation) {
        var result = MetadataResponseTopic.builder().name(name);
        var led = MetadataResponsePartition.builder().leaderId(Broker.NODE_ID);
        led.replicaNodes(REPLICAS).isrNodes(REPLICAS);
        try {
            if (allowsCreation && !topics.names().contains(name)) {
                topics.create(name, Topics.DEFAULT_PARTITIONS);
            }
            topics.partition(name, 0);
            result.partitions(
                    map(topics.indexes(name), index -> led.partitionIndex(index).build()));
        } catch (ApiException e) {
            result.errorCode(e.code);
        }
        return result.build();
    }

    CompletionStage<CreateTopicsResponse> createTopics(CreateTopicsRequest request, FilterContext context) {
        var results = map(request.topics(), topic -> create(topic, request.validateOnly()));
        return state.afterCommit(CreateTopicsResponse.builder().topics(results).build());
    }

    private CreatableTopicResult create(CreatableTopic topic, boolean validateOnly) {
        var result = CreatableTopicResult.builder().name(topic.name());
        int partitions = topic.numPartitions() == -1 ? Topics.DEFAULT_PARTITIONS : topic.numPartitions();
        try {
            if (Math.abs(topic.replicationFactor()) != 1 || !topic.assignments().isEmpty()) {
                throw new ApiException(KafkaError.INVALID_REPLICATION_FACTOR, "replication is not supported");
            } else if (!topic.configs().isEmpty()) {
                throw new ApiException(KafkaError.INVALID_CONFIG, "topic configs are not supported");
            } else if (validateOnly) {
                topics.validate(topic.name(), partitions);
            } else {
                topics.create(topic.name(), partitions);
            }
            result.errorMessage(null).numPartitions(partitions).replicationFactor((short) 1);
        } catch (ApiException e) {
            result.errorCode(e.code).errorMessage(e.getMessage());
        }
        return result.build();
    }
}
