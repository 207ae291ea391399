package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.json.WirecordJson;
import dev.wirecord.net.MockBroker;
import dev.wirecord.serde.WirecordSerde;
import dev.wirecord.testing.RoundTrip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrdersTest {

    private static final OrderKey KEY = new OrderKey("order-7");
    private static final Order ORDER = new Order("tea", Order.Status.PAID, Optional.of("gift"));

    private static final String KEYS = "--key=orders=OrderKey";
    private static final String VALUES = "--value=orders=Order";
    private static final String DECODED =
            "OrderKey {version: 0, id: \"order-7\"}  Order {version: 1, item: \"tea\", status: 1 PAID, note: \"gift\"}";

    @TempDir
    private Path directory;

    @Test
    void codecsRoundTrip() {
        assertTrue(MessageCodec.class.getModule().isNamed());
        assertFalse(RoundTrip.class.getModule().isNamed());

        RoundTrip.check(Order.class);
        RoundTrip.check(OrderKey.class, KEY);
    }

    @Test
    void convertsToJsonAndBack() {
        WirecordJson<Order> json = WirecordJson.of(Order.class).withEnumNames();
        String text = "{\"item\":\"tea\",\"status\":\"PAID\",\"note\":\"gift\"}";

        assertEquals(text, json.toJson(ORDER, 1));
        assertEquals(ORDER, json.fromJson(text, 1));
    }

    @Test
    void theBuildExportsSchemas() throws IOException {
        assertEquals(
                SchemaPrinter.print(OrderCodec.INSTANCE.schema()),
                Files.readString(Path.of("target/schemas/Order.json")));
    }

    @Test
    void clientsExchangeOrdersAndTheProxyDecodesThem() throws Exception {
        String recording = directory.resolve("orders.wirecord").toString();
        try (MockBroker broker = MockBroker.start();
                Command proxy =
                        new Command("proxy", broker.address(), "--port=0", "--record", recording, KEYS, VALUES)) {
            produceAndConsume(proxy.await("(?<=start at )\\S+(?= reach)"));

            proxy.await("Produce .*\n.*\n.*" + Pattern.quote(DECODED));
            proxy.await("Fetch .*\n.*\n.*" + Pattern.quote(DECODED));
        }

        String listing = Command.run("explain", "-f", recording, KEYS, VALUES);
        assertTrue(listing.contains(DECODED), listing);
    }

    private static void produceAndConsume(String bootstrapServers) throws Exception {
        Map<String, Object> configs = Map.of(
                "bootstrap.servers", bootstrapServers,
                "key.deserializer", "dev.wirecord.serde.WirecordDeserializer",
                "value.deserializer", "dev.wirecord.serde.WirecordDeserializer",
                "wirecord.key.class", "org.example.shop.OrderKey",
                "wirecord.value.class", "org.example.shop.Order");
        try (var producer = new KafkaProducer<>(
                        configs,
                        WirecordSerde.of(OrderKey.class, 0).serializer(),
                        WirecordSerde.of(Order.class, 1).serializer());
                var consumer = new KafkaConsumer<OrderKey, Order>(configs)) {
            producer.send(new ProducerRecord<>("orders", KEY, ORDER))
                    .get(Command.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            TopicPartition partition = new TopicPartition("orders", 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);

            assertEquals(
                    List.of(Map.entry(KEY, ORDER)),
                    consumer.poll(Command.TIMEOUT).records(partition).stream()
                            .map(record -> Map.entry(record.key(), record.value()))
                            .toList());
        }
    }

    @Test
    void theCommandDecodesALogSegment() throws Exception {
        MemoryRecords batch = MemoryRecords.withRecords(
                Compression.NONE,
                new SimpleRecord(
                        OrderKeyCodec.INSTANCE.encodeWithVersion(KEY, 0),
                        OrderCodec.INSTANCE.encodeWithVersion(ORDER, 1)));
        Path segment = Files.createDirectory(directory.resolve("orders-0")).resolve("00000000000000000000.log");
        Files.write(segment, Utils.toArray(batch.buffer()));

        String listing = Command.run("explain", "-f", segment.toString(), KEYS, VALUES);

        assertTrue(listing.contains(DECODED), listing);
    }

    @Test
    void theSiteHasOnlyTheseMessages() throws Exception {
        Command.run("site", "--custom-only", "-o", directory.toString());

        assertEquals(
                List.of("Order-v0.html", "Order-v1.html", "OrderKey-v0.html"),
                Stream.of(directory.toFile().list())
                        .filter(name -> name.matches(".*-v\\d+\\.html"))
                        .sorted()
                        .toList());
    }
}
