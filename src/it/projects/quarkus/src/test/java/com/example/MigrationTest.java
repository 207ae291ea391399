package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.net.MockBroker;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(MockKafka.class)
class MigrationTest {

    static MockBroker kafka;

    @Inject
    ObjectMapper mapper;

    @Test
    void readsBothFormatsAndKeepsRetriesAndDeadLetters() throws Exception {
        Migration.check(kafka, mapper::writeValueAsBytes, "dead-letter-topic-orders");

        List<Order> accepted = List.of(new Order("1", Order.Status.PAID, 1), new Order("2", Order.Status.NEW, 2));
        List<ByteBuffer> wirecord = new ArrayList<>();
        List<ByteBuffer> json = new ArrayList<>();
        for (Order order : accepted) {
            wirecord.add(ByteBuffer.wrap(OrderCodec.INSTANCE.encodeWithVersion(order, 1)));
            json.add(ByteBuffer.wrap(mapper.writeValueAsBytes(order)));
        }
        awaitValues(wirecord, "unbilled", "ship-soon_10", "ship-later_20", "unshipped");
        awaitValues(json, "return-later_10", "unreturned");
    }

    private static void awaitValues(List<ByteBuffer> values, String... topics) {
        for (String topic : topics) {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(kafka.topic(topic).records())
                            .as(topic)
                            .extracting(record -> record.record().value())
                            .containsExactlyInAnyOrderElementsOf(values));
        }
    }

    @Test
    void theModuleKeepsTheJsonOfRestEndpoints() throws Exception {
        Shipment shipment = new Shipment(OpenEnum.of(Order.Status.PAID), TaggedFields.EMPTY);

        assertThat(mapper.writeValueAsString(shipment)).isEqualTo("{\"status\":\"PAID\"}");
        assertThat(mapper.readValue("{\"status\":\"PAID\"}", Shipment.class)).isEqualTo(shipment);
    }
}
