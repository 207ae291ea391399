package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.wirecord.net.MockBroker;
import io.micronaut.context.ApplicationContext;
import io.micronaut.json.JsonMapper;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MigrationTest {

    /** Tag 87, its size, and the CRC-32 of "Order". */
    private static final byte[] TYPE_ID = HexFormat.of().parseHex("570434e8bc9c");

    @Test
    void readsBothFormatsAndKeepsDeadLetters() throws Exception {
        try (MockBroker kafka = MockBroker.start();
                var context = ApplicationContext.run(Map.of("kafka.bootstrap.servers", kafka.address()))) {
            Migration.check(kafka, context.getBean(JsonMapper.class)::writeValueAsBytes, "orders-dlt");
            assertThat(kafka.topic("accepted").records())
                    .allSatisfy(each -> assertThat(each.valueBytes()).containsSequence(TYPE_ID));

            await().atMost(Duration.ofSeconds(120))
                    .untilAsserted(() -> assertThat(context.getBean(Audit.class).seen())
                            .hasSize(2)
                            .hasOnlyElementsOfType(Order.class));
        }
    }
}
