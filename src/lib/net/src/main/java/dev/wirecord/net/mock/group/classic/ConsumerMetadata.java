package dev.wirecord.net.mock.group.classic;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.kafka.ConsumerProtocolAssignmentBuilder;
import dev.wirecord.kafka.ConsumerProtocolAssignmentCodec;
import dev.wirecord.kafka.ConsumerProtocolAssignment_TopicPartitionBuilder;
import dev.wirecord.kafka.ConsumerProtocolSubscription;
import dev.wirecord.kafka.ConsumerProtocolSubscriptionCodec;
import dev.wirecord.net.mock.group.TopicPartition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads and writes the subscriptions and assignments of the consumer protocol type. Other protocol types have their own
 * formats.
 */
public final class ConsumerMetadata {

    static final String CONSUMER = "consumer";
    private static final int NEWEST_SUBSCRIPTION = 3;

    private ConsumerMetadata() {}

    /** Returns whether a protocol type is that of consumers. */
    public static boolean isUsed(String protocolType) {
        return protocolType.equals(CONSUMER);
    }

    /** Decodes a subscription; empty if the metadata is not in the consumer format. */
    public static Optional<ConsumerProtocolSubscription> subscription(ByteBuffer metadata) {
        try {
            ByteReader reader = ByteReader.of(metadata);
            int version = Math.min(reader.readInt16(), NEWEST_SUBSCRIPTION);
            return Optional.of(ConsumerProtocolSubscriptionCodec.INSTANCE.read(reader, Math.max(0, version)));
        } catch (MalformedMessageException e) {
            return Optional.empty();
        }
    }

    /** Encodes an assignment as a leader would. */
    public static ByteBuffer assignment(Set<TopicPartition> partitions) {
        Map<String, List<Integer>> byTopic = partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic,
                        TreeMap::new,
                        Collectors.mapping(TopicPartition::partition, Collectors.toList())));
        ByteWriter writer = new ByteWriter();
        writer.writeInt16((short) 0);
        ConsumerProtocolAssignmentCodec.INSTANCE.write(
                writer,
                new ConsumerProtocolAssignmentBuilder()
                        .assignedPartitions(byTopic.entrySet().stream()
                                .map(topic -> new ConsumerProtocolAssignment_TopicPartitionBuilder()
                                        .topic(topic.getKey())
                                        .partitions(topic.getValue())
                                        .build())
                                .toList())
                        .build(),
                0);
        return writer.toByteBuffer();
    }

    /** Returns the subscribed topics; empty if the metadata is not in the consumer format. */
    static Optional<Set<String>> topics(ByteBuffer metadata) {
        return read(
                metadata,
                reader -> Set.copyOf(ConsumerProtocolSubscriptionCodec.INSTANCE
                        .read(reader, 0)
                        .topics()));
    }

    /** Returns the assigned partitions; none if the assignment is not in the consumer format. */
    static Set<TopicPartition> partitions(ByteBuffer assignment) {
        return read(
                        assignment,
                        reader -> ConsumerProtocolAssignmentCodec.INSTANCE.read(reader, 0).assignedPartitions().stream()
                                .flatMap(topic -> topic.partitions().stream()
                                        .map(partition -> new TopicPartition(topic.topic(), partition)))
                                .collect(Collectors.toSet()))
                .orElse(Set.of());
    }

    /** Reads any version as version 0, with which all versions begin after the version prefix. */
    private static <T> Optional<T> read(ByteBuffer message, Function<ByteReader, T> read) {
        try {
            ByteReader reader = ByteReader.of(message);
            reader.readInt16();
            return Optional.of(read.apply(reader));
        } catch (MalformedMessageException e) {
            return Optional.empty();
        }
    }
}
