package dev.wirecord.junit;

import dev.wirecord.net.MockBroker;
import dev.wirecord.net.internal.probe.TopicPartition;
import java.util.List;

/**
 * One fault at one request.
 *
 * @param call the number of the request among those that the selector matches, from 1
 * @param topic the topic that the request covered in the clean run; empty if it is not sent to a partition leader
 */
record Fault(FaultKind kind, Selector<?> selector, int call, String topic) {

    /** Returns the API and the kind, such as {@code "Produce outage"}. */
    String apiAndKind() {
        return selector.api() + " " + kind.description();
    }

    /** Returns the unit of coverage, such as {@code "Produce outage on orders"}. */
    String pair() {
        return topic.isEmpty() ? apiAndKind() : apiAndKind() + " on " + topic;
    }

    /** Returns the display name, such as {@code "Produce #2: outage (NOT_ENOUGH_REPLICAS)"}. */
    String name() {
        return selector.name() + " #" + call + ": " + kind.description()
                + selector.error(kind).map(error -> " (" + error.name() + ")").orElse("");
    }

    /** Returns whether a request has none of this fault's topic. A topic whose name changes in every run cannot be compared. */
    boolean isMissedBy(List<TopicPartition> partitions, MockBroker kafka) {
        return !topic.isEmpty()
                && partitions.stream().noneMatch(partition -> partition.topic().equals(topic))
                && kafka.topic(topic).exists();
    }
}
