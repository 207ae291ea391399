package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.wirecord.net.MockBroker;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.kafka.core.KafkaTemplate;

/** Moves one topic of a Spring Kafka template, without Spring Cloud Stream. */
class OneTopicTest {

    @Test
    @SuppressWarnings("unchecked") // The template takes any value.
    void onlyTheListedTopicMoves() {
        Order order = new Order("1", Order.Status.NEW, 1);
        try (MockBroker kafka = MockBroker.start();
                var context = new SpringApplicationBuilder(KafkaAutoConfiguration.class)
                        .properties(
                                "spring.config.name=one-topic",
                                "spring.kafka.bootstrap-servers=" + kafka.address(),
                                "spring.kafka.properties.wirecord.value.topics=orders:com.example.Order")
                        .run()) {
            KafkaTemplate<String, Order> template = context.getBean(KafkaTemplate.class);
            template.send("orders", order).join();
            template.send("accepted", order).join();

            assertThat(kafka.topic("orders").records().get(0).record().value())
                    .isEqualTo(ByteBuffer.wrap(OrderCodec.INSTANCE.encodeWithVersion(order, 1)));
            assertThat(kafka.topic("accepted").records().get(0).value())
                    .isEqualTo("{\"id\":\"1\",\"status\":\"NEW\",\"quantity\":1}");
        }
    }
}
