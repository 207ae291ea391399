package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.net.mock.group.consumer.ReadableTopic;
import dev.wirecord.net.mock.topic.Topics;
import java.util.List;
import java.util.function.Supplier;

/** Supplies the topic metadata that groups need. */
record ReadableTopics(Topics topics) implements Supplier<List<ReadableTopic>> {

    @Override
    public List<ReadableTopic> get() {
        return topics.all().stream()
                .map(topic -> new ReadableTopic(
                        topic.name(), topic.id(), topic.partitions().size()))
                .toList();
    }
}
