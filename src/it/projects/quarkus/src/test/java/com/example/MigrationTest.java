package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.net.MockBroker;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(MockKafka.class)
class MigrationTest {

    static MockBroker kafka;

    @Inject
    ObjectMapper mapper;

    @Test
    void readsBothFormatsAndKeepsDeadLetters() throws Exception {
        Migration.check(kafka, mapper::writeValueAsBytes, "dead-letter-topic-orders");
    }

    @Test
    void theModuleKeepsTheJsonOfRestEndpoints() throws Exception {
        Shipment shipment = new Shipment(OpenEnum.of(Order.Status.PAID), TaggedFields.EMPTY);

        assertThat(mapper.writeValueAsString(shipment)).isEqualTo("{\"status\":\"PAID\"}");
        assertThat(mapper.readValue("{\"status\":\"PAID\"}", Shipment.class)).isEqualTo(shipment);
    }
}
