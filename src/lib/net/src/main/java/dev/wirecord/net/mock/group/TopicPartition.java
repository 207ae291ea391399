package dev.wirecord.net.mock.group;

/**
 * A partition of a topic, for which offsets are committed.
 *
 * @param topic the topic name
 * @param partition the partition index
 */
public record TopicPartition(String topic, int partition) {}
