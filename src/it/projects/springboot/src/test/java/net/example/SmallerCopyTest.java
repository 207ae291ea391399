package net.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.wirecord.net.MockBroker;
import dev.wirecord.serde.WirecordDeserializer;
import dev.wirecord.serde.WirecordSerializer;
import java.time.Duration;
import java.util.Map;
import net.example.orders.Address;
import net.example.orders.OrderPlaced;
import net.example.shipping.Order;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;

/** Passes orders between two services that each have their own class. */
class SmallerCopyTest {

    private final MockBroker kafka = MockBroker.start();

    @AfterEach
    void stop() {
        kafka.close();
    }

    @Test
    void aConsumerReadsTheFieldsThatItsCopyHas() {
        OrderPlaced order = new OrderPlaced();
        order.setId("17");
        order.setTotal(1999);
        order.getNotes().add("gift");
        order.setAddress(new Address("Main Street", "Oslo"));

        assertThat(transfer(order, Order.class)).isEqualTo(new Order(new Order.Place("Oslo"), 1999L, "17"));
    }

    @Test
    void aPrimitiveThatTheWriterLacksKeepsItsInitializer() {
        OrderPlaced order = transfer(new Order(null, 5L, "18"), OrderPlaced.class);

        assertThat(order.getId()).isEqualTo("18");
        assertThat(order.getTotal()).isEqualTo(5);
        assertThat(order.isSendMail()).isTrue();
    }

    private <T> T transfer(Object value, Class<T> reader) {
        var producers = new DefaultKafkaProducerFactory<String, Object>(Map.of(
                "bootstrap.servers",
                kafka.address(),
                "key.serializer",
                StringSerializer.class,
                "value.serializer",
                WirecordSerializer.class,
                "wirecord.value.class",
                value.getClass().getName()));
        try {
            var template = new KafkaTemplate<>(producers);
            template.setConsumerFactory(new DefaultKafkaConsumerFactory<>(Map.of(
                    "bootstrap.servers",
                    kafka.address(),
                    "key.deserializer",
                    StringDeserializer.class,
                    "value.deserializer",
                    WirecordDeserializer.class,
                    "wirecord.value.class",
                    reader.getName())));
            template.send("orders", 0, "key", value).join();
            return reader.cast(
                    template.receive("orders", 0, 0, Duration.ofSeconds(30)).value());
        } finally {
            producers.destroy();
        }
    }
}
