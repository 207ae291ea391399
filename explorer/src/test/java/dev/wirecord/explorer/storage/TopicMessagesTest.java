package dev.wirecord.explorer.storage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicMessagesTest {

    private static TopicMessages requesting(String topic) {
        return new TopicMessages(
                Map.of(),
                Map.of(
                        topic,
                        CodecRegistry.load()
                                .codec("ConsumerProtocolSubscription")
                                .schema()));
    }

    @Test
    void evictsOnlyOldIdsOfRequestedTopics() {
        TopicMessages topics = requesting("orders");
        topics.link("orders", "first");
        IntStream.range(0, 20_000).parallel().forEach(i -> topics.link("other" + i, "id" + i));
        assertTrue(topics.markSeen("first"));

        IntStream.range(0, 20_000).parallel().forEach(i -> topics.link("orders", "recreated" + i));
        topics.link("orders", "last");
        assertFalse(topics.markSeen("first"));
        assertTrue(topics.markSeen("last"));
    }

    @Test
    void anIdDoesNotMatchARecreatedTopic() {
        TopicMessages topics = requesting("first");
        topics.link("orders", "first");
        assertTrue(topics.markSeen("orders"));

        topics.link("orders", "second");
        assertFalse(topics.markSeen("orders"));
    }
}
