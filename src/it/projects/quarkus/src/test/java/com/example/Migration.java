package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.wirecord.net.MockBroker;
import java.nio.ByteBuffer;
import java.time.Duration;

/** Sends the application both formats, an order that it rejects, and a value that it cannot read. */
final class Migration {

    private Migration() {}

    static void check(MockBroker kafka, JsonWriter json, String deadLetters) throws Exception {
        Order old = new Order("1", Order.Status.PAID, 1);
        Order current = new Order("2", Order.Status.NEW, 2);
        Order rejected = new Order("3", Order.Status.NEW, 0);
        byte[] newer = {0, 2, 1, 0};

        for (byte[] value : new byte[][] {
            json.write(old), json.write(rejected), newer, wirecord(current).array()
        }) {
            kafka.topic("orders").produce("key".getBytes(UTF_8), value);
        }

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            assertThat(kafka.topic("accepted").records())
                    .extracting(record -> record.record().value())
                    .containsExactly(wirecord(old), wirecord(current));
            assertThat(kafka.topic(deadLetters).records())
                    .extracting(record -> record.record().value())
                    .containsExactlyInAnyOrder(wirecord(rejected), ByteBuffer.wrap(newer));
        });
    }

    private static ByteBuffer wirecord(Order order) {
        return ByteBuffer.wrap(OrderCodec.INSTANCE.encodeWithVersion(order, 1));
    }

    /** Writes an order as the application did before the move. */
    interface JsonWriter {
        byte[] write(Order order) throws Exception;
    }
}
