package net.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.json.WirecordJson;
import dev.wirecord.net.MockBroker;
import dev.wirecord.serde.WirecordDeserializer;
import dev.wirecord.serde.WirecordSerializer;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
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

    private static final String ORDER = """
        {"orderId": "17", "total": 1999, "notes": ["gift"], "sendMail": false,
         "address": {"street": "Main Street", "city": "Oslo"}}
        """;

    private final MockBroker kafka = MockBroker.start();
    private final URLClassLoader producer;
    private final MessageCodec<?> original;

    SmallerCopyTest() throws IOException {
        producer = new URLClassLoader(
                new URL[] {Path.of("orders/target/classes").toUri().toURL()});
        original = CodecRegistry.load(producer).codec("OrderPlaced");
    }

    @AfterEach
    void stop() throws IOException {
        kafka.close();
        producer.close();
    }

    @Test
    void theConsumerHasNothingOfTheProducerButItsSchema() throws IOException {
        assertThat(CodecRegistry.load().entries()).extracting(CodecEntry::name).doesNotContain("OrderPlaced");
        assertThat(getClass().getClassLoader().resources("application.properties"))
                .hasSize(1);
    }

    @Test
    void aConsumerReadsTheFieldsThatItsCopyHas() {
        Order order = transfer(WirecordJson.of(original).fromJson(ORDER, 1), Order.class);

        assertThat(order.orderId()).isEqualTo("17");
        assertThat(order.total()).isEqualTo(1999L);
        assertThat(order.address().city()).isEqualTo("Oslo");
    }

    @Test
    void aCopyThatIsSerializedAgainKeepsAllFields() {
        Object placed = WirecordJson.of(original).fromJson(ORDER, 1);

        assertThat(transfer(transfer(placed, Order.class), original.recordType()))
                .isEqualTo(placed);
    }

    @Test
    void aPrimitiveThatTheWriterLacksKeepsItsInitializer() {
        Object order = transfer(new Order(null, 5L, "18", TaggedFields.EMPTY), original.recordType());

        assertThat(order).extracting("id", "total", "sendMail").containsExactly("18", 5L, true);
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
                value.getClass()));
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
                    reader)));
            long offset = template.send("orders", 0, "key", value)
                    .join()
                    .getRecordMetadata()
                    .offset();
            return reader.cast(template.receive("orders", 0, offset, Duration.ofSeconds(30))
                    .value());
        } finally {
            producers.destroy();
        }
    }
}
