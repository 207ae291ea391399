package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.wirecord.net.MockBroker;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.DynamicPropertyRegistrar;
import tools.jackson.databind.ObjectMapper;

@SpringBootTest
class MigrationTest {

    private static final Shipment SHIPMENT = new Shipment(OpenEnum.of(Order.Status.PAID), TaggedFields.EMPTY);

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
    void readsBothFormatsAndKeepsDeadLetters(@Autowired MockBroker kafka, @Autowired ObjectMapper mapper)
            throws Exception {
        Migration.check(kafka, mapper::writeValueAsBytes, "error.orders.billing");
    }

    @Test
    void theModuleKeepsTheJsonOfRestEndpoints(@Autowired ObjectMapper mapper) throws Exception {
        assertThat(mapper.writeValueAsString(SHIPMENT)).isEqualTo("{\"status\":\"PAID\"}");
        assertThat(mapper.readValue("{\"status\":\"PAID\"}", Shipment.class)).isEqualTo(SHIPMENT);
    }

    @Test
    void mapStructMapsAnOpenEnumToALombokClass(@Autowired ShipmentMapper mapper) {
        assertThat(mapper.toDto(SHIPMENT).getStatus()).isEqualTo(Order.Status.PAID);
        assertThat(mapper.toEvent(mapper.toDto(SHIPMENT))).isEqualTo(SHIPMENT);
    }
}
