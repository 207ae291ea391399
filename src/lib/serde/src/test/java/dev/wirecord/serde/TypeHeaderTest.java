package dev.wirecord.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.support.Allocation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypeHeaderTest {

    // Without a type id, each of these decodes as an empty value of the other.
    @KafkaEvent(byName = true, typeId = false)
    record Sale(String id) {}

    @KafkaEvent(byName = true, typeId = false)
    record Payment(String saleId) {}

    interface Elsewhere {
        @KafkaEvent(byName = true, typeId = false)
        record Sale(String channel) {}
    }

    private static final String HEADER = "wirecord.value.type";
    private static final String ENABLED = "wirecord.value.type.header";
    private static final Sale SALE = new Sale("17");
    private static final Payment PAYMENT = new Payment("17");
    private static final byte[] PAYMENT_BYTES =
            WirecordSerializer.of(Payment.class).serialize("", PAYMENT);

    private final Map<String, Object> configs = new HashMap<>(Map.of(
            ENABLED,
            "true",
            "wirecord.value.topics",
            "sales:" + Sale.class.getName() + ", payments:" + Payment.class.getName() + ", orders:"
                    + Order.class.getName() + ":0-0"));

    private WirecordSerializer<Object> serializer() {
        WirecordSerializer<Object> serializer = new WirecordSerializer<>();
        serializer.configure(configs, false);
        return serializer;
    }

    private WirecordDeserializer<Object> deserializer() {
        WirecordDeserializer<Object> deserializer = new WirecordDeserializer<>();
        deserializer.configure(configs, false);
        return deserializer;
    }

    private static RecordHeaders typed(String... names) {
        RecordHeaders headers = new RecordHeaders();
        Stream.of(names).forEach(name -> headers.add(HEADER, name.getBytes(UTF_8)));
        return headers;
    }

    private static void assertRejected(Executable call, String... parts) {
        String message = assertThrows(SerializationException.class, call).getMessage();
        Stream.of(parts).forEach(part -> assertTrue(message.contains(part), message));
    }

    @ParameterizedTest
    @ValueSource(strings = {"payments", "sales-dlt", "sales-retry-0", "later"})
    void theClassOfTheValueCountsInATopicWithoutItsOwnEntry(String topic) {
        configs.put("wirecord.value.class", Sale.class);
        Headers headers = typed("Sale", "Payment");

        byte[] bytes = serializer().serialize(topic, headers, PAYMENT);

        assertEquals(typed("Payment"), headers);
        assertEquals(PAYMENT, deserializer().deserialize(topic, headers, bytes));
    }

    @Test
    void anEntryKeepsItsClass() {
        Headers headers = typed();

        assertThrows(ClassCastException.class, () -> serializer().serialize("sales", headers, PAYMENT));
        assertEquals(typed(), headers);
        assertRejected(
                () -> deserializer().deserialize("sales", typed("Payment"), PAYMENT_BYTES),
                "names Payment",
                "must name Sale (");
    }

    @Test
    void aHeaderLoadsNoClass() {
        configs.put("wirecord.value.topics", "sales:" + Sale.class.getName());

        for (String name : List.of("Payment", Payment.class.getName(), "")) {
            assertRejected(
                    () -> deserializer().deserialize("sales-dlt", typed(name), PAYMENT_BYTES),
                    "names " + name + ",",
                    "must name Sale (");
        }
        assertRejected(
                () -> deserializer().deserialize("sales", typed("a\n" + "b".repeat(999)), PAYMENT_BYTES),
                "names a?" + "b".repeat(198) + ",");
    }

    @Test
    void anotherClassIsRejectedIfNoHeaderCanBeWritten() {
        assertThrows(ClassCastException.class, () -> serializer().serialize("sales-dlt", PAYMENT));
    }

    @Test
    void twoClassesWithOneNameAreNotConfused() {
        configs.put(
                "wirecord.value.topics", "sales:" + Sale.class.getName() + ", other:" + Elsewhere.Sale.class.getName());
        Headers headers = typed();
        byte[] bytes = serializer().serialize("sales-dlt", headers, SALE);

        assertEquals(SALE, deserializer().deserialize("sales-dlt", headers, bytes));
        assertThrows(
                ClassCastException.class,
                () -> serializer().serialize("sales-dlt", typed(), new Elsewhere.Sale("web")));
        assertRejected(
                () -> deserializer().deserialize("later", headers, bytes), "ambiguous", Elsewhere.Sale.class.getName());
    }

    @Test
    void aDefaultClassWithTheNameOfAnotherEventIsRejected() {
        configs.put("wirecord.value.class", Sale.class);
        assertDoesNotThrow(() -> deserializer());

        String other = Elsewhere.Sale.class.getName();
        configs.put("wirecord.value.class", other);
        assertEquals(
                "The type header cannot show whether a value is Sale (" + other + ") or Sale ("
                        + Sale.class.getName()
                        + "). In an unlisted topic, such as a shared dead letter topic, each would be read as "
                        + other + ". Give each class its own topics, list them in wirecord.value.topics, and remove"
                        + " wirecord.value.class",
                assertThrows(ConfigException.class, () -> deserializer()).getMessage());

        configs.remove("wirecord.value.class");
        configs.put("wirecord.value.topics", "sales:" + Sale.class.getName() + ", other:" + other);
        assertDoesNotThrow(() -> deserializer());
        Map.of("sales-dlt", SALE, "other-dlt", new Elsewhere.Sale("web")).forEach((topic, value) -> {
            Headers headers = typed();
            byte[] bytes = serializer().serialize(topic, headers, value);
            assertEquals(value, deserializer().deserialize(topic, headers, bytes));
        });
    }

    @Test
    void aCopyAsTheDefaultClassIsAccepted(@TempDir Path directory) throws Exception {
        Files.writeString(
                directory.resolve("Sale.json"),
                SchemaPrinter.print(CodecRegistry.codecOf(Sale.class).schema()));
        configs.put(
                "wirecord.value.class",
                Generation.compile(
                        directory.resolve("classes"),
                        "Sold",
                        "@KafkaEvent(byName = true, copyOf = \"Sale.json\") public record Sold(String id, TaggedFields unknown) {}",
                        "-Awirecord.schemas=" + directory));

        assertDoesNotThrow(() -> deserializer());
    }

    @Test
    void aCeilingIsLiftedOnlyForARetryOrADeadLetter() {
        configs.put("wirecord.value.class", Sale.class);
        Order noted = new Order("a", 1, Optional.of("n"));
        Headers retry = typed().add("kafka_original-topic", "orders".getBytes(UTF_8));
        Headers deadLetter = typed();

        assertEquals(
                noted, deserializer().deserialize("later", retry, serializer().serialize("later", retry, noted)));
        assertEquals(
                noted,
                deserializer()
                        .deserialize("sales-dlt", deadLetter, serializer().serialize("sales-dlt", deadLetter, noted)));
        assertRejected(() -> serializer().serialize("later", typed(), noted), "note");
    }

    @Test
    void aCopyHasTheNameOfItsOriginal(@TempDir Path directory) throws Exception {
        Files.writeString(
                directory.resolve("Payment.json"), SchemaPrinter.print(TypeHeaderTest_PaymentCodec.INSTANCE.schema()));
        Class<?> copy = Generation.compile(directory.resolve("copy"), "Charge", """
                @KafkaEvent(byName = true, copyOf = "Payment.json")
                public record Charge(String saleId, TaggedFields unknown) {}
                """, "-Awirecord.schemas=" + directory);
        configs.remove("wirecord.value.topics");
        configs.put("wirecord.value.class", copy);
        Headers headers = typed();

        Object charge = deserializer().deserialize("payments", typed("Payment"), PAYMENT_BYTES);
        serializer().serialize("payments-dlt", headers, charge);

        assertEquals("17", Generation.get(charge, "saleId"));
        assertEquals(typed("Payment"), headers);
    }

    @Test
    void bytesKeepTheirHeader() {
        Headers headers = typed("Unknown");

        assertSame(PAYMENT_BYTES, serializer().serialize("sales-dlt", headers, PAYMENT_BYTES));
        assertEquals(typed("Unknown"), headers);
    }

    @Test
    void aRecordCanBeSentAgain() {
        RecordHeaders headers = typed("Sale");
        headers.setReadOnly();

        assertEquals(
                SALE, deserializer().deserialize("sales", headers, serializer().serialize("sales", headers, SALE)));
    }

    @Test
    void aSecondCopiedHeaderIsRemovedAlthoughTheFirstIsRight() {
        Headers headers = typed("Payment", "Sale");

        serializer().serialize("payments", headers, PAYMENT);

        assertEquals(typed("Payment"), headers);
    }

    @Test
    void theLastOfSeveralHeadersCounts() {
        assertEquals(PAYMENT, deserializer().deserialize("later", typed("Sale", "Payment"), PAYMENT_BYTES));
    }

    @Test
    void aRejectionNamesItsCauses() {
        assertRejected(
                () -> deserializer().deserialize("sales", typed("Payment"), PAYMENT_BYTES),
                "copied from another record",
                "withTypeHeader()",
                "renamed",
                "copyOf");
    }

    @Test
    void aRenamedEventKeepsItsHeaderWithTheNameAttribute(@TempDir Path directory) throws Exception {
        configs.remove("wirecord.value.topics");
        configs.put("wirecord.value.class", Generation.compile(directory.resolve("renamed"), "Charge", """
            @KafkaEvent(byName = true, typeId = false, name = "Payment")
            public record Charge(String saleId) {}
            """));

        assertEquals(
                "17",
                Generation.get(deserializer().deserialize("payments", typed("Payment"), PAYMENT_BYTES), "saleId"));
    }

    @Test
    void aSerdeFromCodeAcceptsNullConfigs() {
        WirecordSerde<Payment> serde = WirecordSerde.of(Payment.class);

        serde.configure(null, false);

        assertEquals(PAYMENT, serde.deserializer().deserialize("payments", PAYMENT_BYTES));
    }

    @Test
    void withTypeHeaderWritesTheHeaderAndDoesNotCheckIt() throws Exception {
        WirecordSerde<Payment> original = WirecordSerde.of(Payment.class).withTypeHeader();

        for (Map<String, ?> later : List.<Map<String, ?>>of(Map.of(), Map.of(ENABLED, true), Map.of(ENABLED, false))) {
            WirecordSerde<Payment> configured = serializedCopy(original);
            configured.configure(later, false);
            for (WirecordSerde<Payment> serde : List.of(original, serializedCopy(original), configured)) {
                Headers headers = typed("Sale");
                assertEquals(PAYMENT, serde.deserializer().deserialize("payments", headers, PAYMENT_BYTES));
                assertArrayEquals(PAYMENT_BYTES, serde.serializer().serialize("payments", headers, PAYMENT));
                assertEquals(typed("Payment"), headers);
            }
        }
    }

    @Test
    void withTypeHeaderLeavesTheOriginalAndKeysAlone() {
        WirecordSerde<Payment> original = WirecordSerde.of(Payment.class);
        WirecordSerde<Payment> keys = original.withTypeHeader();
        keys.configure(Map.of(), true);
        Headers headers = typed();

        original.serializer().serialize("payments", headers, PAYMENT);
        keys.serializer().serialize("payments", headers, PAYMENT);

        assertEquals(typed(), headers);
    }

    @Test
    void withTypeHeaderRejectsASerdeFromConfigs() {
        String message = assertThrows(IllegalStateException.class, new WirecordSerde<>()::withTypeHeader)
                .getMessage();

        assertTrue(message.contains(ENABLED + "=true"), message);
    }

    @Test
    void aSerializerWithoutTheConfigLeavesTheHeader() {
        Headers headers = typed("Sale");

        WirecordSerializer.of(Payment.class).serialize("payments", headers, PAYMENT);

        assertEquals(typed("Sale"), headers);
    }

    @Test
    void theHeadersThatAStateStoreGetsAreNeverAccessed() {
        // In an interactive query, the stream thread can modify them during any call.
        Headers live = (Headers) Proxy.newProxyInstance(
                Headers.class.getClassLoader(), new Class<?>[] {Headers.class}, (proxy, method, arguments) -> {
                    throw new AssertionError("called Headers." + method.getName());
                });
        configs.put("wirecord.value.class", Payment.class);
        WirecordSerde<Payment> configured = new WirecordSerde<>();
        configured.configure(configs, false);
        WirecordSerde<Payment> plain = WirecordSerde.of(Payment.class);

        for (var serde : List.of(configured, plain, plain.withTypeHeader())) {
            assertArrayEquals(PAYMENT_BYTES, serde.serializer().serialize("app-totals-changelog", live, PAYMENT));
            assertEquals(PAYMENT, serde.deserializer().deserialize("app-totals-changelog", live, PAYMENT_BYTES));
        }
    }

    @Test
    void aMirroredTopicNeedsTheHeaderOrItsOwnEntry() {
        assertRejected(() -> deserializer().deserialize("primary.payments", PAYMENT_BYTES), "no record class");

        configs.put("wirecord.value.class", Sale.class);
        assertEquals(new Sale(null), deserializer().deserialize("primary.payments", PAYMENT_BYTES));
        assertEquals(PAYMENT, deserializer().deserialize("primary.payments", typed("Payment"), PAYMENT_BYTES));

        configs.put("wirecord.value.topics", "primary.payments:" + Payment.class.getName());
        assertEquals(PAYMENT, deserializer().deserialize("primary.payments", PAYMENT_BYTES));
    }

    @Test
    void aRecordWithoutTheHeaderHasTheClassOfItsTopic() {
        assertEquals(PAYMENT, deserializer().deserialize("payments-dlt", typed(), PAYMENT_BYTES));
        assertEquals(PAYMENT, deserializer().deserialize("payments", typed().add(HEADER, null), PAYMENT_BYTES));
        assertRejected(() -> deserializer().deserialize("later", typed(), PAYMENT_BYTES), "no record class");
    }

    @Test
    void theFallbackFormatIgnoresTheHeader() {
        WirecordDeserializer<Object> both =
                new WirecordDeserializer<>().withFallback(FallbackFormat.JSON, (topic, data) -> SALE);
        both.configure(configs, false);
        byte[] json = "{}".getBytes(UTF_8);

        assertEquals(SALE, both.deserialize("sales", typed("Payment"), json));
        assertRejected(() -> both.deserialize("later", typed("Sale"), json), "no record class");
    }

    @Test
    void itIsOffByDefaultAndForKeys() {
        WirecordSerializer<Payment> keys = WirecordSerializer.of(Payment.class);
        keys.configure(configs, true);
        configs.remove(ENABLED);
        Headers headers = typed("Sale");

        keys.serialize("payments", headers, PAYMENT);
        byte[] bytes = serializer().serialize("payments", headers, PAYMENT);

        assertEquals(typed("Sale"), headers);
        assertEquals(PAYMENT, deserializer().deserialize("payments", headers, bytes));
    }

    @Test
    void theConfigMustBeABoolean() {
        configs.put(ENABLED, "yes");

        assertThrows(ConfigException.class, this::serializer);
        assertThrows(ConfigException.class, this::deserializer);
    }

    @SuppressWarnings("unchecked") // The copy has the type of the original.
    private static <T> WirecordSerde<T> serializedCopy(WirecordSerde<T> original) throws Exception {
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(stream)) {
            out.writeObject(original);
        }
        return (WirecordSerde<T>) new ObjectInputStream(new ByteArrayInputStream(stream.toByteArray())).readObject();
    }

    @Test
    void aSerdeFromCodeAndItsSerializedCopyUseTheHeader() throws Exception {
        WirecordSerde<Sale> original = WirecordSerde.of(Sale.class);
        original.configure(Map.of(ENABLED, true), false);

        for (WirecordSerde<Sale> serde : List.of(original, serializedCopy(original))) {
            Headers headers = typed("Payment");
            serde.serializer().serialize("sales", headers, SALE);
            assertEquals(typed("Sale"), headers);
            assertRejected(
                    () -> serde.deserializer().deserialize("sales", typed("Payment"), PAYMENT_BYTES), "names Payment");
        }
    }

    /** Streams copies the headers of the input to the output, and passes them to the serde of a state store. */
    @Test
    void kafkaStreamsAggregatesIntoAnotherClass(@TempDir Path directory) {
        WirecordSerde<Payment> stored = WirecordSerde.of(Payment.class);
        stored.configure(Map.of(ENABLED, true), false);
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, Sale>stream("sales")
                .groupByKey()
                .aggregate(
                        () -> new Payment(""),
                        (key, sale, sum) -> new Payment(sum.saleId() + sale.id()),
                        Materialized.with(Serdes.String(), stored))
                .toStream()
                .mapValues(payment -> payment)
                .to("payments");
        Properties streams = new Properties();
        streams.putAll(configs);
        streams.put("default.key.serde", Serdes.StringSerde.class);
        streams.put("default.value.serde", WirecordSerde.class);
        streams.put("state.dir", directory.toString());
        streams.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);

        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), streams)) {
            var sales = driver.createInputTopic("sales", Serdes.String().serializer(), serializer());
            sales.pipeInput(new TestRecord<>("ann", SALE, typed()));
            sales.pipeInput(new TestRecord<>("ann", SALE, typed()));
            var payments = driver.createOutputTopic("payments", Serdes.String().deserializer(), deserializer())
                    .readRecordsToList();

            assertEquals(new Payment("1717"), payments.get(1).value());
            assertEquals(typed("Payment"), payments.get(1).headers());
        }
    }

    @Test
    void aCachedAnswerDoesNotApplyToATopicWithItsOwnEntry() {
        WirecordSerializer<Object> serializer = serializer();
        WirecordDeserializer<Object> deserializer = deserializer();
        Headers headers = typed();

        assertEquals(
                PAYMENT, deserializer.deserialize("audit", headers, serializer.serialize("audit", headers, PAYMENT)));

        assertThrows(ClassCastException.class, () -> serializer.serialize("sales", typed(), PAYMENT));
        assertRejected(() -> deserializer.deserialize("sales", headers, PAYMENT_BYTES), "names Payment");
        assertRejected(() -> deserializer.deserialize("audit", typed("Other"), PAYMENT_BYTES), "topic audit");
        assertRejected(() -> deserializer.deserialize("later", typed("Other"), PAYMENT_BYTES), "topic later");
    }

    @Test
    void anUnlistedTopicAndTheFallbackTopicsNeedNoSearchForEachRecord() {
        long listed = allocatedForEachRecord("payments");
        long unlisted = allocatedForEachRecord("audit");
        configs.put("wirecord.value.fallback.deserializer", StringDeserializer.class);
        configs.put("wirecord.value.fallback.format", "json");
        configs.put("wirecord.value.fallback.topics", "legacy");
        long withFallback = allocatedForEachRecord("payments");

        // Each search allocated a stream or a regular expression's matcher.
        assertTrue(unlisted < listed + 400, unlisted + " bytes instead of " + listed);
        assertTrue(withFallback < listed + 200, withFallback + " bytes instead of " + listed);
    }

    private long allocatedForEachRecord(String topic) {
        WirecordSerializer<Object> serializer = serializer();
        WirecordDeserializer<Object> deserializer = deserializer();
        int records = 1000;
        return Allocation.of(() -> {
                    for (int i = 0; i < records; i++) {
                        Headers headers = new RecordHeaders();
                        deserializer.deserialize(topic, headers, serializer.serialize(topic, headers, PAYMENT));
                    }
                })
                / records;
    }
}
