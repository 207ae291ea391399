package dev.wirecord.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.support.Page;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.kafka.support.serializer.JacksonJsonDeserializer;
import org.springframework.kafka.support.serializer.JacksonJsonSerializer;
import tools.jackson.databind.json.JsonMapper;

/** Checks what the guide's migration states outside Spring Boot; the project src/it/projects/springboot follows its steps. */
class MigrationPageTest {

    @KafkaEvent(byName = true)
    record Cart(String customer, List<String> items) {}

    @KafkaEvent(byName = true)
    record Invoice(String customer) {}

    /** Stands for a class that Avro has generated. */
    record AvroCart(CharSequence customer) {}

    private static final Serde<String> TEXT = Serdes.String();
    private static final Cart CART = new Cart("ann", List.of("tea"));

    private final Serializer<Cart> jsonSerializer = new JacksonJsonSerializer<>();
    private final Deserializer<Cart> jsonDeserializer = new JacksonJsonDeserializer<>(Cart.class);
    private final Serde<Cart> json = Serdes.serdeFrom(jsonSerializer, jsonDeserializer);
    private final Serde<Cart> readsBoth;
    private final Serde<Cart> writesWirecord;

    @TempDir
    private Path stateDirectory;

    MigrationPageTest() {
        // tag::manual[]
        Deserializer<Cart> both =
                WirecordDeserializer.of(Cart.class).withFallback(FallbackFormat.JSON, jsonDeserializer);

        Serde<Cart> step2 = Serdes.serdeFrom(jsonSerializer, both);
        Serde<Cart> step3 = Serdes.serdeFrom(WirecordSerde.of(Cart.class).serializer(), both);
        // end::manual[]
        readsBoth = step2;
        writesWirecord = step3;
    }

    private Cart toCart(AvroCart avro) {
        return new Cart(avro.customer().toString(), null);
    }

    @Test
    void thePageShowsTheseExamples() {
        Page.read("guide/11-migration.md").assertShowsExamplesOf(MigrationPageTest.class);
    }

    /** Returns the chapter's configs of step 2, with this test's topics and classes. */
    static Map<String, Object> step2Configs() {
        List<String> listings = Page.read("guide/11-migration.md").blocks("properties");
        String step = listings.get(0) + "\n" + listings.get(1);
        Map<String, Object> configs = new HashMap<>();
        for (String line : Page.matches("properties\\.(wirecord\\..*)", step)) {
            String[] config = line.replace("orders:com.example.OrderEvent", "carts:" + Cart.class.getName())
                    .replace("com.example.Invoice", Invoice.class.getName())
                    .split("=", 2);
            configs.put(config[0], config[1]);
        }
        configs.put("spring.json.value.default.type", Cart.class.getName());
        return configs;
    }

    @Test
    void aConsumerWithTheChaptersConfigsReadsWhatStreamsWritesAtStep3() {
        Serde<Invoice> invoices = WirecordSerde.of(Invoice.class).withTypeHeader();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("invoices", Consumed.with(TEXT, invoices))
                .mapValues(invoice -> CART)
                .to("carts", Produced.with(TEXT, writesWirecord));

        try (TopologyTestDriver driver = driver(builder);
                Deserializer<Object> consumer = new WirecordDeserializer<>()) {
            consumer.configure(step2Configs(), false);
            driver.createInputTopic("invoices", TEXT.serializer(), invoices.serializer())
                    .pipeInput("1", new Invoice("ann"));
            var sent = driver.createOutputTopic(
                            "carts", TEXT.deserializer(), Serdes.ByteArray().deserializer())
                    .readRecord();

            assertEquals(CART, consumer.deserialize("carts", sent.headers(), sent.value()));
            assertEquals(CART, consumer.deserialize("carts-dlt", sent.headers(), sent.value()));
        }
    }

    @Test
    void anAggregationAtStep2ReadsBothFormatsAndWritesJsonToItsInternalTopics() {
        Serde<Cart> step2 = readsBoth;
        StreamsBuilder builder = new StreamsBuilder();
        // tag::manual[]
        builder.stream("carts", Consumed.with(Serdes.String(), step2))
                .groupBy((id, cart) -> cart.customer(), Grouped.with(Serdes.String(), step2))
                .aggregate(this::emptyCart, this::addItems, Materialized.with(Serdes.String(), step2))
                .toStream()
                .to("totals", Produced.with(Serdes.String(), step2));
        // end::manual[]

        try (TopologyTestDriver driver = driver(builder)) {
            driver.createInputTopic("carts", TEXT.serializer(), writesWirecord.serializer())
                    .pipeInput("1", CART);
            driver.createInputTopic("carts", TEXT.serializer(), jsonSerializer).pipeInput("2", CART);

            Map<String, List<Cart>> bySuffix = new HashMap<>();
            for (String topic : driver.producedTopicNames()) {
                bySuffix.put(
                        topic.substring(topic.lastIndexOf('-') + 1),
                        driver.createOutputTopic(topic, TEXT.deserializer(), jsonDeserializer)
                                .readValuesToList());
            }
            List<Cart> totals = List.of(CART, new Cart("ann", List.of("tea", "tea")));
            assertEquals(Map.of("repartition", List.of(CART, CART), "changelog", totals, "totals", totals), bySuffix);
        }
    }

    private Cart emptyCart() {
        return new Cart(null, List.of());
    }

    private Cart addItems(String customer, Cart cart, Cart total) {
        List<String> items = new ArrayList<>(total.items());
        items.addAll(cart.items());
        return new Cart(customer, items);
    }

    @Test
    void theTopicsAloneGiveInternalTopicsNoClass() {
        try (Deserializer<Object> configured = new WirecordDeserializer<>()) {
            configured.configure(step2Configs(), false);
            for (String topic : List.of("app-totals-repartition", "app-totals-changelog")) {
                String message = assertThrows(
                                SerializationException.class, () -> configured.deserialize(topic, write(json, CART)))
                        .getMessage();
                assertTrue(message.contains(topic) && message.contains("wirecord.value.class"), message);
            }
        }
    }

    @Test
    void aTestRunsTheDryRun() {
        Cart cart = CART;
        JsonMapper mapper = JsonMapper.builder().build();
        // tag::manual[]
        DryRunSerializer<Cart> dryRun = DryRunSerializer.of(
                        Cart.class, (topic, value) -> mapper.writeValueAsBytes(value))
                .withDeserializer((topic, bytes) -> mapper.readValue(bytes, Cart.class));
        dryRun.serialize("carts", cart);

        assertEquals(List.of(), dryRun.findings());
        // end::manual[]
        assertEquals(1, dryRun.checkedValues());
    }

    @Test
    void avroIsConverted() {
        Deserializer<AvroCart> avroDeserializer =
                (topic, data) -> new AvroCart(new String(data, 6, data[5] / 2, UTF_8));
        // tag::manual[]
        Deserializer<Cart> both = WirecordDeserializer.of(Cart.class)
                .withFallback(FallbackFormat.SCHEMA_REGISTRY, avroDeserializer, this::toCart);
        // end::manual[]

        assertEquals(
                new Cart("ann", null), both.deserialize("carts", HexFormat.of().parseHex("000000000706616e6e")));
        assertEquals(CART, both.deserialize("carts", write(writesWirecord, CART)));
    }

    @Test
    void onlyJacksonsCollectionsCanBeModified() {
        Deserializer<Cart> both = readsBoth.deserializer();
        List<String> fromJson = both.deserialize("carts", write(json, CART)).items();
        List<String> fromWirecord =
                both.deserialize("carts", write(writesWirecord, CART)).items();

        fromJson.add("milk");
        assertThrows(UnsupportedOperationException.class, () -> fromWirecord.add("milk"));
        List<String> copy = new ArrayList<>(fromWirecord);
        copy.add("milk");
        assertEquals(fromJson, copy);
    }

    @Test
    void theSerializerRejectsSomeValuesThatJsonTakes() {
        for (Cart cart : List.of(new Cart("a".repeat(32_768), null), new Cart("a", Collections.singletonList(null)))) {
            assertEquals(cart, readsBoth.deserializer().deserialize("carts", write(json, cart)));
            assertThrows(SerializationException.class, () -> write(writesWirecord, cart));
        }
    }

    @Test
    void aForeignKeyJoinKeepsWorkingWithTheOldSerializerOnItsLeftTable() {
        assertEquals(List.of("before", "after", "after", "repaired"), join(json, readsBoth));
    }

    @Test
    void aForeignKeyJoinMissesUpdatesAfterItsLeftSerializerChanges() {
        assertEquals(List.of("before", "after", "repaired"), join(readsBoth, writesWirecord));
        assertEquals(List.of("before", "after", "repaired"), join(writesWirecord, readsBoth));
    }

    /** Updates the right table across a deployment, then writes the left row again as Wirecord, and updates once more. */
    private List<String> join(Serde<Cart> before, Serde<Cart> after) {
        AtomicReference<Serde<Cart>> deployed = new AtomicReference<>(before);
        Serde<Cart> carts = Serdes.serdeFrom(
                (topic, cart) -> deployed.get().serializer().serialize(topic, cart),
                (topic, bytes) -> deployed.get().deserializer().deserialize(topic, bytes));
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("carts", Consumed.with(TEXT, carts))
                .join(
                        builder.table("customers", Consumed.with(TEXT, TEXT)),
                        Cart::customer,
                        (cart, customer) -> customer)
                .toStream()
                .to("out", Produced.with(TEXT, TEXT));

        try (TopologyTestDriver driver = driver(builder)) {
            var customers = driver.createInputTopic("customers", TEXT.serializer(), TEXT.serializer());
            var left = driver.createInputTopic(
                    "carts", TEXT.serializer(), Serdes.ByteArray().serializer());
            customers.pipeInput("ann", "before");
            left.pipeInput("1", write(json, CART));
            deployed.set(after);
            customers.pipeInput("ann", "after");
            left.pipeInput("1", write(writesWirecord, CART));
            customers.pipeInput("ann", "repaired");
            return driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer())
                    .readValuesToList();
        }
    }

    private TopologyTestDriver driver(StreamsBuilder builder) {
        Properties configs = new Properties();
        configs.put("state.dir", stateDirectory.toString());
        configs.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        return new TopologyTestDriver(builder.build(), configs);
    }

    private static byte[] write(Serde<Cart> serde, Cart cart) {
        return serde.serializer().serialize("carts", cart);
    }
}
