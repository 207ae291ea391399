package dev.wirecord.junit;

import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.ListOffsetsRequest;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ShareAcknowledgeRequest;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Finds the partitions that requests name. */
final class Partitions {

    private Partitions() {}

    /** Returns the partitions of a request that goes to their leader; empty for other requests. */
    static List<TopicPartition> in(Object request, MockProbe probe) {
        List<TopicPartition> found = new ArrayList<>();
        if (request instanceof ProduceRequest produce) {
            produce.topicData()
                    .forEach(topic -> topic.partitionData()
                            .forEach(p -> found.add(of(topic.name(), topic.topicId(), p.index(), probe))));
        } else if (request instanceof FetchRequest fetch) {
            fetch.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(p -> found.add(of(topic.topic(), topic.topicId(), p.partition(), probe))));
        } else if (request instanceof ListOffsetsRequest list) {
            list.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(p -> found.add(new TopicPartition(topic.name(), p.partitionIndex()))));
        } else if (request instanceof ShareFetchRequest fetch) {
            fetch.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(p -> found.add(of("", topic.topicId(), p.partitionIndex(), probe))));
        } else if (request instanceof ShareAcknowledgeRequest acknowledge) {
            acknowledge
                    .topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(p -> found.add(of("", topic.topicId(), p.partitionIndex(), probe))));
        }
        return found;
    }

    /** Returns a partition whose topic a message identifies by name or, if that is empty, by id. */
    static TopicPartition of(String name, UUID id, int partition, MockProbe probe) {
        return new TopicPartition(name.isEmpty() ? probe.topicName(id).orElse("") : name, partition);
    }
}
