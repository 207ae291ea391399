package dev.wirecord.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.net.MockBroker;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The examples of the manual page, which {@link ManualTest} runs. */
class ManualExample {

    @RegisterExtension
    static final MockBrokerExtension MOCK = new MockBrokerExtension(builder -> builder.partitions(3));

    @FaultSweep
    void storesTheOrderOnce(MockBroker kafka) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", kafka.address(), "enable.idempotence", false);
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "17", "two apples")).get();
        }
        assertEquals(1, kafka.topic("orders").records().size());
    }
}
