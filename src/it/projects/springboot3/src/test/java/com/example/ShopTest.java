package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.net.MockBroker;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.DynamicPropertyRegistrar;

@SpringBootTest
class ShopTest {

    @TestConfiguration(proxyBeanMethods = false)
    static class MockKafka {
        @Bean
        MockBroker kafka() {
            return MockBroker.start();
        }

        @Bean
        DynamicPropertyRegistrar bootstrapServers(MockBroker kafka) {
            return properties -> properties.add("spring.kafka.bootstrap-servers", kafka::address);
        }
    }

    @Test
    void onlyTheListedTopicMovesAndItsJsonStaysReadable(
            @Autowired MockBroker kafka,
            @Autowired KafkaTemplate<String, Order> template,
            @Autowired ConsumerFactory<String, Order> consumers) {
        Order order = new Order("1", Order.Status.NEW, 1);
        String json = "{\"id\":\"1\",\"status\":\"NEW\",\"quantity\":1}";
        kafka.topic("orders").create(1).produce("key", json);

        template.send("orders", order).join();
        template.send("accepted", order).join();

        assertThat(kafka.topic("orders").records().getLast().record().value())
                .isEqualTo(ByteBuffer.wrap(OrderCodec.INSTANCE.encodeWithVersion(order, 1)));
        assertThat(kafka.topic("accepted").records().getFirst().value()).isEqualTo(json);
        template.setConsumerFactory(consumers);
        for (int offset = 0; offset < 2; offset++) {
            assertThat(template.receive("orders", 0, offset, Duration.ofSeconds(30))
                            .value())
                    .isEqualTo(order);
        }
    }

    @Test
    void theModuleKeepsTheJsonOfRestEndpoints(@Autowired ObjectMapper mapper) throws Exception {
        Shipment shipment = new Shipment(OpenEnum.of(Order.Status.PAID), TaggedFields.EMPTY);

        assertThat(mapper.writeValueAsString(shipment)).isEqualTo("{\"status\":\"PAID\"}");
        assertThat(mapper.readValue("{\"status\":\"PAID\"}", Shipment.class)).isEqualTo(shipment);
    }
}
