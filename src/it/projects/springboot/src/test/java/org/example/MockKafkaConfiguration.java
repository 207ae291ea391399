package org.example;

import dev.wirecord.net.MockBroker;
import java.util.List;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

@TestConfiguration(proxyBeanMethods = false)
class MockKafkaConfiguration {

    @Bean
    MockBroker kafka() {
        return MockBroker.start();
    }

    @Bean
    KafkaConnectionDetails kafkaConnectionDetails(MockBroker kafka) {
        return () -> List.of(kafka.address().split(","));
    }
}
