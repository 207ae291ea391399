package dev.wirecord.net.mock.group.consumer;

import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A topic that members can subscribe to.
 *
 * @param name its name
 * @param id its id
 * @param partitions its partition count
 */
public record ReadableTopic(String name, UUID id, int partitions) {

    Stream<TopicIdPartition> all() {
        return IntStream.range(0, partitions).mapToObj(partition -> new TopicIdPartition(id, partition));
    }
}
