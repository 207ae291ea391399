package org.example.billing;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.Entity;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.json.WirecordJson;
import dev.wirecord.json.WirecordJsonException;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterCall;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.FilterConnection;
import dev.wirecord.net.filter.Request;
import dev.wirecord.net.filter.Response;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.serde.WirecordDeserializer;
import dev.wirecord.serde.WirecordSerde;
import dev.wirecord.serde.WirecordSerializer;
import dev.wirecord.testing.RoundTrip;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.SerializationException;

/**
 * Uses the Java types with codecs, serde, JSON, filters and the schema-based tools. Prints results only: no error
 * messages and no schema text, which later releases may reword.
 */
public final class Billing {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String TOPIC = "invoices";

    private final CodecRegistry registry = CodecRegistry.load(Billing.class.getClassLoader());

    private Billing() {}

    public static void main(String[] args) throws Exception {
        Billing billing = new Billing();
        billing.useCodecs();
        billing.useBuilders();
        billing.readUnknownValues();
        billing.rejectInvalidValues();
        billing.useSerde();
        billing.useJson();
        billing.useFilters();
        billing.printHints();
        billing.createErrorResponses();
        billing.explain();
        billing.checkRoundTrips();
    }

    private void useCodecs() {
        for (int version = 0; version <= 2; version++) {
            Invoice invoice = Examples.invoice(version);
            byte[] bytes = invoices(version).encode(invoice);
            print("invoice v" + version, hex(bytes));
            print("decoded copy is equal", invoices(version).decode(bytes).equals(invoice));
        }
        print("decoded", invoices(2).decode(invoices(2).encode(Examples.invoice(2))));
        print("key", hex(registry.codec(InvoiceKey.class).encodeWithVersion(Examples.key(), 0)));
    }

    private void useBuilders() {
        print("defaults", Examples.minimal());
        Invoice.Line line = Examples.invoice(0).lines().get(0);
        print("changed line", InvoiceBuilder.change(line).quantity(3).build());
        Invoice lossy = minimal()
                .issuedAt(Instant.ofEpochSecond(0, -1))
                .term(Duration.ofNanos(-1_999_999))
                .renderTime(Duration.ofNanos(5))
                .build();
        Invoice copy = invoices(1).decode(invoices(1).encode(lossy));
        print("truncated and ignored", List.of(copy.issuedAt(), copy.term(), copy.renderTime()));
        try {
            print(
                    "builder without a currency",
                    new InvoiceBuilder().payment(new Payment.Cash()).build());
        } catch (InvalidValueException e) {
            print("builder without a currency", "invalid value");
        }
    }

    private void readUnknownValues() {
        Invoice newer = invoices(0).decode(replace("0003480000", "0903487000"));
        print("unknown codes", List.of(newer.status(), newer.lastError()));
        printFailure("encode the fallback constant", () -> invoices(0).encode(newer));
        printFailure("unknown code without a fallback", () -> invoices(0).decode(replace("0348", "0349")));

        Payment other = new Payment.Other(TaggedFields.of(TaggedField.of(7, (byte) 1, (byte) 0)));
        Invoice unknownCase = minimal().payment(other).build();
        byte[] bytes = invoices(0).encode(unknownCase);
        print("unknown case", hex(bytes));
        print("unknown case is kept", invoices(0).decode(bytes).equals(unknownCase));

        // Replaces the empty tag section with the retired tag 1 and the unknown tag 9.
        String plain = hex(invoices(0).encode(Examples.minimal()));
        byte[] tagged = bytes(plain.substring(0, plain.length() - 2) + "02 01 04 00000032 09 01 08");
        print("retired tag is dropped", hex(invoices(0).encode(invoices(0).decode(tagged))));
    }

    private void rejectInvalidValues() {
        printEncodeFailure("instant out of range", minimal().issuedAt(Instant.MAX));
        printEncodeFailure("date out of range", minimal().dueDate(LocalDate.MAX));
        printEncodeFailure("scale out of range", minimal().total(new BigDecimal("1E-10001")));
        printEncodeFailure("present value equals absent", minimal().reminders(OptionalInt.of(-1)));
        printEncodeFailure("field of a later version", minimal().refund(Optional.of(new Payment.Cash())));
        VersionedCodec<InvoiceKey> keys = registry.codec(InvoiceKey.class).at(0);
        printFailure("empty sku", () -> keys.decode(bytes("0000 00000000 ff 00000000 00000000")));
        printFailure(
                "duplicate key", () -> keys.decode(bytes("000161 00000000 ff 00000000 00000002 00016100 00016101")));
        Invoice linked = minimal().links(Examples.invoice(0).links()).build();
        String spaced = hex(invoices(0).encode(linked)).replace("75726e3a", "75726e20");
        printFailure("adapter rejects its input", () -> invoices(0).decode(bytes(spaced)));
    }

    private void useSerde() {
        Invoice invoice = Examples.invoice(1);
        try (WirecordSerde<Invoice> serde = WirecordSerde.of(InvoiceCodec.INSTANCE, 1);
                WirecordSerializer<InvoiceKey> keySerializer = WirecordSerializer.of(InvoiceKey.class, 0);
                WirecordDeserializer<InvoiceKey> keyDeserializer = new WirecordDeserializer<>()) {
            byte[] value = serde.serializer().serialize(TOPIC, invoice);
            print("serialized value", hex(value));
            print(
                    "deserialized value is equal",
                    invoice.equals(serde.deserializer().deserialize(TOPIC, value)));
            print("tombstone", serde.serializer().serialize(TOPIC, null));

            keyDeserializer.configure(Map.of(WirecordSerde.KEY_CLASS_CONFIG, InvoiceKey.class), true);
            InvoiceKey key = keyDeserializer.deserialize(TOPIC, keySerializer.serialize(TOPIC, Examples.key()));
            print(
                    "deserialized key",
                    List.of(
                            key.equals(Examples.key()),
                            key.accounts(),
                            key.filters().values()));
            try {
                print(
                        "JSON in the topic",
                        serde.deserializer().deserialize(TOPIC, "{}".getBytes(StandardCharsets.UTF_8)));
            } catch (SerializationException e) {
                print("JSON in the topic", e.getCause().getClass().getSimpleName());
            }
        }
    }

    private void useJson() {
        WirecordJson<Invoice> json = WirecordJson.of(Invoice.class);
        Invoice invoice = Examples.invoice(2);
        for (WirecordJson<Invoice> converter : List.of(json, json.withEnumNames())) {
            String text = converter.toJson(invoice, 2);
            print("JSON", text);
            print("parsed copy is equal", json.fromJson(text, 2).equals(invoice));
        }
        String named = json.withEnumNames().toJson(invoice, 2);
        print(
                "retired tag in JSON is ignored",
                json.fromJson("{\"points\":50," + named.substring(1), 2).equals(invoice));
        printFailure("unknown enum name", () -> json.fromJson(named.replace("PAID", "LOST"), 2));
    }

    private void useFilters() throws Exception {
        Filter logTopics = (request, context, next) -> {
            print("filter sees", request.entities().stream().map(Entity::name).toList());
            return next.send(request);
        };
        Filter denySecret = Filter.authorize((type, name, context) ->
                name.startsWith("secret") ? KafkaError.TOPIC_AUTHORIZATION_FAILED : KafkaError.NONE);
        Filter limitCharges = Filter.of(ChargeRequest.class, (request, context, next) -> {
            if (request.amount().compareTo(BigDecimal.TEN) > 0) {
                return context.reject(KafkaError.POLICY_VIOLATION);
            }
            return next.apply(ChargeRequestBuilder.from(request)
                            .timeout(Duration.ofSeconds(5))
                            .build())
                    .thenApply(response -> ChargeResponseBuilder.from(response)
                            .fees(Map.of("gateway", 2))
                            .build());
        });
        FilterChain chain = FilterChain.of(logTopics, denySecret, limitCharges)
                .withRegistry(registry)
                .withTimeout(TIMEOUT);
        try (FilterConnection connection = chain.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1))) {
            print("forwarded", send(connection, charge("receipts", "9.99")));
            print("rejected", send(connection, charge("receipts", "10.01")));
            print("denied", send(connection, charge("secret-receipts", "9.99")));
        }
    }

    private Object send(FilterConnection connection, ChargeRequest request) throws Exception {
        byte[] frame = new Frames(registry).encodeRequest(new RequestHeader(1003, 1, 7, "billing"), request);
        FilterCall call = connection.handle(ByteBuffer.wrap(frame), Billing::respond);
        return call.response()
                .toCompletableFuture()
                .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .body();
    }

    private static CompletionStage<Response> respond(Request request) {
        print("upstream gets", request.body());
        return CompletableFuture.completedFuture(request.respond(paid()));
    }

    private void printHints() {
        for (Class<?> message : List.of(Invoice.class, InvoiceKey.class, ChargeResponse.class)) {
            printHints(message.getSimpleName(), registry.codec(message).schema().body());
        }
    }

    // Fields without hints are printed too, so that a false positive changes the output.
    private static void printHints(String path, StructSchema struct) {
        for (FieldSchema field : struct.fields()) {
            FieldType element = field.type() instanceof ArrayType array ? array.element() : field.type();
            List<String> hints = new ArrayList<>();
            if (FieldHints.isEnum(field)) {
                hints.add("enum " + FieldHints.enumNames(field) + " code " + FieldHints.enumCode(field, 0));
            }
            if (FieldHints.isKafkaError(field)) {
                hints.add("KafkaError");
            }
            if (FieldHints.isErrorCode(field)) {
                hints.add("error code");
            }
            if (FieldHints.isCase(field)) {
                hints.add("case");
            }
            if (element instanceof StructSchema entry && FieldHints.isMapEntry(entry)) {
                hints.add("map");
            }
            if (FieldHints.needsValue(field, 1)) {
                hints.add("needs a value");
            }
            print(path + "." + field.name(), hints);
            if (element instanceof StructSchema nested) {
                printHints(path + "." + field.name(), nested);
            }
        }
    }

    private void createErrorResponses() {
        ErrorResponses errors = new ErrorResponses(registry);
        for (int version = 0; version <= 1; version++) {
            print(
                    "error response v" + version,
                    errors.create(charge("receipts", "1"), version, KafkaError.INVALID_REQUEST));
        }
        print("marked response", errors.mark(paid(), 1, KafkaError.NOT_CONTROLLER));
    }

    private void explain() {
        byte[] bytes = invoices(2).encode(Examples.invoice(2));
        MessageTree tree = new Explainer(registry).body(InvoiceCodec.INSTANCE.schema(), 2, bytes);
        print("explained without failures", tree.isSound());
        tree.root()
                .walk()
                .filter(node -> node.schema() != null && node.value() instanceof Number)
                .filter(node -> node.kind() == NodeKind.FIELD || node.kind() == NodeKind.ELEMENT)
                .filter(node -> FieldHints.isEnum(node.schema()))
                .forEach(node -> print("explained " + node.path(), node.text()));
        byte[] smallest = SmallestMessage.body(ChargeResponseCodec.INSTANCE.schema(), 1);
        print(
                "payment of the smallest response",
                ChargeResponseCodec.INSTANCE.at(1).decode(smallest).payment());
    }

    // Without examples, RoundTrip fails unless it derives valid enum codes, cases and map keys from the schema.
    private void checkRoundTrips() {
        for (Class<?> message : List.of(Invoice.class, InvoiceKey.class, ChargeRequest.class, ChargeResponse.class)) {
            RoundTrip.of(registry.codec(message)).seed(1).iterations(50).check();
            print("round trips", message.getSimpleName());
        }
        RoundTrip.of(Invoice.class)
                .iterations(0)
                .examples(Examples.invoice(0), Examples.invoice(2))
                .check();
        try {
            RoundTrip.of(Invoice.class)
                    .iterations(0)
                    .examples(minimal().issuedAt(Instant.ofEpochSecond(0, 1)).build())
                    .check();
            print("lossy example", "accepted");
        } catch (AssertionError e) {
            print("lossy example names its field", e.getMessage().contains("issuedAt"));
        }
    }

    private VersionedCodec<Invoice> invoices(int version) {
        return registry.codec(Invoice.class).at(version);
    }

    private static InvoiceBuilder minimal() {
        return InvoiceBuilder.from(Examples.minimal());
    }

    private static ChargeRequest charge(String topic, String amount) {
        return new ChargeRequestBuilder()
                .topic(topic)
                .amount(new BigDecimal(amount))
                .currency(Currency.EUR)
                .payment(new Payment.Cash())
                .build();
    }

    private static ChargeResponse paid() {
        return new ChargeResponseBuilder()
                .status(Status.PAID)
                .currency(Currency.EUR)
                .payment(new Payment.Cash())
                .build();
    }

    /** Returns the minimal invoice in version 0, with some of its bytes replaced. */
    private byte[] replace(String oldHex, String newHex) {
        return bytes(hex(invoices(0).encode(Examples.minimal())).replace(oldHex, newHex));
    }

    private void printEncodeFailure(String label, InvoiceBuilder invoice) {
        printFailure(label, () -> invoices(0).encode(invoice.build()));
    }

    private static void printFailure(String label, Runnable call) {
        try {
            call.run();
            print(label, "accepted");
        } catch (InvalidValueException e) {
            print(label, "invalid value at " + e.fieldPath());
        } catch (MalformedMessageException e) {
            print(label, "malformed message at " + e.fieldPath());
        } catch (UnsupportedVersionException e) {
            print(label, "unsupported version at " + e.fieldPath());
        } catch (WirecordJsonException e) {
            print(label, "invalid JSON at " + e.fieldPath());
        }
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    private static void print(String label, Object value) {
        System.out.println(label + ": " + value);
    }
}
