package dev.wirecord.net.mock.data;

import dev.wirecord.kafka.FetchRequest.FetchPartition;
import java.util.UUID;

/**
 * A partition of a Fetch request, by topic name or id.
 *
 * @param topic the topic name; empty if the request has the id
 * @param topicId the topic id; zero if the request has the name
 * @param partition the fetch parameters
 */
record FetchTarget(String topic, UUID topicId, FetchPartition partition) {

    /** Identifies the partition. */
    record Key(String topic, UUID topicId, int partition) {}

    Key key() {
        return new Key(topic, topicId, partition.partition());
    }
}
