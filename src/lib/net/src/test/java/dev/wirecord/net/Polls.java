package dev.wirecord.net;

import dev.wirecord.net.clients.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;

/** What an application sees that keeps polling after an exception. */
final class Polls {

    final List<String> values = new ArrayList<>();
    final List<String> errors = new ArrayList<>();

    private final Supplier<ConsumerRecords<String, String>> poll;

    Polls(Supplier<ConsumerRecords<String, String>> poll) {
        this.poll = poll;
    }

    void until(Await.Condition condition) throws Exception {
        Await.until("the consumer's records or errors", () -> {
            try {
                poll.get().forEach(record -> values.add(record.value()));
            } catch (KafkaException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
            return condition.holds();
        });
    }
}
