package dev.wirecord.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.test.TestRecord;

/**
 * Topologies that use {@code withTypeHeader()} for every value, between services that have the config. Each public method
 * builds one, sends it a customer and two purchases, and checks its output.
 */
public final class InvoiceTopologies {

    @KafkaEvent(byName = true)
    record Purchase(String customer, long cents) {}

    @KafkaEvent(byName = true)
    record Customer(String name) {}

    @KafkaEvent(byName = true)
    record Invoice(String recipient, long total) {}

    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Purchase> PURCHASES =
            WirecordSerde.of(Purchase.class).withTypeHeader();
    private static final Serde<Customer> CUSTOMERS =
            WirecordSerde.of(Customer.class).withTypeHeader();
    private static final Serde<Invoice> INVOICES =
            WirecordSerde.of(Invoice.class).withTypeHeader();

    private static final List<Purchase> INPUT = List.of(new Purchase("c1", 5), new Purchase("c1", 7));
    private static final List<Invoice> MAPPED = List.of(new Invoice("c1", 5), new Invoice("c1", 7));
    private static final List<Invoice> SUMMED = List.of(new Invoice("c1", 5), new Invoice("c1", 12));
    private static final List<Invoice> JOINED = List.of(new Invoice("Ann", 5), new Invoice("Ann", 7));

    private final StreamsBuilder builder = new StreamsBuilder();
    private final Properties configs = new Properties();
    private final Map<String, List<?>> expected = new HashMap<>();

    public InvoiceTopologies(Path stateDirectory) {
        configs.put("application.id", "billing");
        configs.put("bootstrap.servers", "localhost:0");
        configs.put("state.dir", stateDirectory.toString());
        configs.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
    }

    public void map() {
        check(purchases().mapValues(InvoiceTopologies::invoice), MAPPED);
    }

    public void twoSinks() {
        KStream<String, Purchase> purchases = purchases();
        KStream<String, Invoice> invoices = purchases.mapValues(InvoiceTopologies::invoice);
        invoices.to("first", Produced.with(TEXT, INVOICES));
        purchases.to("archive", Produced.with(TEXT, PURCHASES));
        expected.putAll(Map.of("first", MAPPED, "archive", INPUT));
        check(invoices, MAPPED);
    }

    public void repartition() {
        check(
                purchases().mapValues(InvoiceTopologies::invoice).repartition(Repartitioned.with(TEXT, INVOICES)),
                MAPPED);
    }

    public void aggregate() {
        check(
                purchases()
                        .groupBy((key, purchase) -> purchase.customer(), Grouped.with(TEXT, PURCHASES))
                        .aggregate(() -> new Invoice("", 0), InvoiceTopologies::add, Materialized.with(TEXT, INVOICES))
                        .toStream(),
                SUMMED);
    }

    public void windowedAggregate() {
        check(
                purchases()
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                        .aggregate(() -> new Invoice("", 0), InvoiceTopologies::add, Materialized.with(TEXT, INVOICES))
                        .toStream((window, invoice) -> window.key()),
                SUMMED);
    }

    public void streamStreamJoin() {
        check(
                purchases()
                        .join(
                                builder.stream("customers", Consumed.with(TEXT, CUSTOMERS)),
                                (Purchase purchase, Customer customer) -> join(purchase, customer),
                                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofDays(1)),
                                StreamJoined.with(TEXT, PURCHASES, CUSTOMERS)),
                JOINED);
    }

    public void streamTableJoin() {
        check(
                purchases()
                        .join(
                                customers(),
                                (Purchase purchase, Customer customer) -> join(purchase, customer),
                                Joined.with(TEXT, PURCHASES, CUSTOMERS)),
                JOINED);
    }

    public void sourceOptimizedTableJoin() {
        configs.put("topology.optimization", "all");
        streamTableJoin();
    }

    public void tableTableJoin() {
        check(purchaseTable().join(customers(), InvoiceTopologies::join).toStream(), JOINED);
    }

    public void foreignKeyJoin() {
        check(
                purchaseTable()
                        .join(customers(), (Purchase purchase) -> purchase.customer(), InvoiceTopologies::join)
                        .toStream(),
                JOINED);
    }

    public void globalTableJoin() {
        check(
                purchases()
                        .join(
                                builder.globalTable("customers", Consumed.with(TEXT, CUSTOMERS)),
                                (key, purchase) -> purchase.customer(),
                                (Purchase purchase, Customer customer) -> join(purchase, customer)),
                JOINED);
    }

    private KStream<String, Purchase> purchases() {
        return builder.stream("purchases", Consumed.with(TEXT, PURCHASES));
    }

    private KTable<String, Purchase> purchaseTable() {
        return builder.table("purchases", Consumed.with(TEXT, PURCHASES));
    }

    private KTable<String, Customer> customers() {
        return builder.table("customers", Consumed.with(TEXT, CUSTOMERS));
    }

    private static Invoice invoice(Purchase purchase) {
        return new Invoice(purchase.customer(), purchase.cents());
    }

    private static Invoice add(String customer, Purchase purchase, Invoice sum) {
        return new Invoice(customer, sum.total() + purchase.cents());
    }

    private static Invoice join(Purchase purchase, Customer customer) {
        return new Invoice(customer.name(), purchase.cents());
    }

    private void check(KStream<String, Invoice> output, List<Invoice> invoices) {
        output.to("invoices", Produced.with(TEXT, INVOICES));
        expected.put("invoices", invoices);
        var topology = builder.build(configs);
        Serde<Object> service = service();
        try (TopologyTestDriver driver = new TopologyTestDriver(topology, configs)) {
            if (topology.describe().toString().contains("[customers]")) {
                driver.createInputTopic("customers", TEXT.serializer(), service.serializer())
                        .pipeInput(new TestRecord<>("c1", new Customer("Ann"), null, 0L));
            }
            var input = driver.createInputTopic("purchases", TEXT.serializer(), service.serializer());
            INPUT.forEach(purchase -> input.pipeInput(new TestRecord<>("c1", purchase, null, 1L)));

            expected.forEach((topic, values) -> {
                var records = driver.createOutputTopic(topic, TEXT.deserializer(), new ByteArrayDeserializer())
                        .readRecordsToList();
                assertEquals(
                        values.stream()
                                .map(value -> value.getClass().getSimpleName())
                                .toList(),
                        records.stream()
                                .flatMap(record -> Stream.of(record.headers().toArray()))
                                .map(header -> new String(header.value(), UTF_8))
                                .toList());
                // Only the header identifies the class in a topic without an entry.
                assertEquals(
                        values,
                        records.stream()
                                .map(record ->
                                        service.deserializer().deserialize("failed", record.headers(), record.value()))
                                .toList());
            });
        }
    }

    private static Serde<Object> service() {
        Serde<Object> serde = new WirecordSerde<>();
        serde.configure(
                Map.of(
                        "wirecord.value.type.header",
                        "true",
                        "wirecord.value.topics",
                        List.of(
                                "purchases:" + Purchase.class.getName(),
                                "customers:" + Customer.class.getName(),
                                "invoices:" + Invoice.class.getName())),
                false);
        return serde;
    }
}
