package dev.wirecord.samples.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.support.Page;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the encodings and limits that types.md states. */
@Tag("slow")
class TypesPageTest {

    private static final HexFormat HEX = HexFormat.ofDelimiter(" ");

    public enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID,
        @KafkaUnknown
        UNKNOWN
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Result(Status status, KafkaError error) {}

    @KafkaValue
    public record Sku(String value) {
        public Sku {
            if (value.isEmpty()) {
                throw new IllegalArgumentException("sku must not be empty");
            }
        }
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Price(BigDecimal amount) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Replica(
            Optional<String> rack,
            OptionalInt lag,
            @KafkaField(absent = "-1") OptionalInt epoch) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Cart(Map<Sku, Short> items) {}

    sealed interface Payment {
        @KafkaCode(0)
        record Card(String token) implements Payment {}

        @KafkaCode(1)
        record Cash() implements Payment {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Payment {}
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Bill(
            Payment payment, @KafkaField(versions = "1+") Optional<Payment> refund) {}

    // tag::adapter[]
    static final class Locales {
        static String toWire(Locale locale) {
            return locale.toLanguageTag();
        }

        static Locale fromWire(String tag) {
            return Locale.forLanguageTag(tag);
        }
    }

    @KafkaEvent(byName = false, adapters = Locales.class)
    record Translated(List<Locale> languages) {}
    // end::adapter[]

    @SuppressWarnings("wirecord") // This test takes the place of a wire lock.
    @KafkaEvent(byName = true)
    static class Customer {
        private final String id;
        private int points;

        Customer(String id) {
            this.id = id;
        }

        String getId() {
            return id;
        }

        int getPoints() {
            return points;
        }

        void setPoints(int points) {
            this.points = points;
        }
    }

    @KafkaEvent(byName = true, name = "Customer")
    record CustomerRecord(String id, int points) {}

    @SuppressWarnings("wirecord") // This test takes the place of a wire lock.
    @KafkaEvent(byName = false, versions = "1-2")
    static class Roles {
        @KafkaField(tag = 0, nullable = "none")
        final List<String> tagged = new ArrayList<>(List.of("guest"));

        @KafkaField(versions = "2+", nullable = "none")
        final List<String> versioned = new ArrayList<>(List.of("guest"));

        @KafkaField(tag = 1, nullable = "none")
        List<String> notFinal = new ArrayList<>(List.of("guest"));

        @KafkaField(tag = 2, nullable = "none")
        final List<String> initiallyEmpty = new ArrayList<>();
    }

    @KafkaEvent(byName = false)
    record Shipped(Long id, String source, int count, Instant at) {}

    @KafkaEvent(byName = false)
    sealed interface OrderEvent {
        @KafkaCode(0)
        record Placed(String customer) implements OrderEvent {}

        @KafkaCode(1)
        record Paid(int cents) implements OrderEvent {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements OrderEvent {}
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Update(OpenEnum<Status> status) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Category(
            String name, @KafkaField(adapter = Nested.class) List<Category> children) {}

    static final class Nested {
        private static final int MAX_DEPTH = 16;
        private static final ThreadLocal<Integer> DEPTH = ThreadLocal.withInitial(() -> 0);
        private static final MessageCodec<Category> CODEC = CategoryCodec.INSTANCE;

        static ByteBuffer toWire(Category child) {
            ByteWriter out = ByteWriter.gathering();
            return limitDepth(() -> {
                CODEC.write(out, child, 0);
                return out.toByteBuffer();
            });
        }

        static Category fromWire(ByteBuffer bytes) {
            return limitDepth(() -> CODEC.at(0).decode(bytes));
        }

        private static <T> T limitDepth(Supplier<T> step) {
            int depth = DEPTH.get();
            if (depth == MAX_DEPTH) {
                throw new IllegalArgumentException("depth exceeds " + MAX_DEPTH);
            }
            DEPTH.set(depth + 1);
            try {
                return step.get();
            } finally {
                DEPTH.set(depth);
            }
        }
    }

    /** The name that the generated codec has if the record is a top-level class. */
    private static final class CategoryCodec {
        static final MessageCodec<Category> INSTANCE = TypesPageTest_CategoryCodec.INSTANCE;
    }

    private final Page page = Page.read("reference/types.md");
    private final CodecRegistry registry = CodecRegistry.of(
            TypesPageTest_ShippedCodec.INSTANCE,
            TypesPageTest_OrderEventCodec.INSTANCE,
            TypesPageTest_UpdateCodec.INSTANCE,
            TypesPageTest_CategoryCodec.INSTANCE,
            TypesPageTest_ResultCodec.INSTANCE,
            TypesPageTest_PriceCodec.INSTANCE,
            TypesPageTest_ReplicaCodec.INSTANCE,
            TypesPageTest_CartCodec.INSTANCE,
            TypesPageTest_BillCodec.INSTANCE,
            TypesPageTest_TranslatedCodec.INSTANCE);

    @Test
    void examplesHaveTheExpectedBytes() {
        StringWriter printed = new StringWriter();
        examples(new PrintWriter(printed));

        assertEquals("""
                01 00 00 00 00 00 00 00 07 00 00 00 00 00 02 01 00 00 00 00 00 00 00 01 00 00 00 05 00 00
                Paid[cents=2]
                01 00 2a
                Result[status=UNKNOWN, error=UNKNOWN_SERVER_ERROR]
                Update[status=unknown(9)] Optional.empty
                09
                01
                00 00 00 02 00 00 00 02 07 cf
                00 00 00 02 00 00 00 00
                00 01 61 01 00 00 00 07 00 00 00 05
                ff ff ff ff ff ff ff
                00 00 00 02 00 01 61 00 01 00 01 62 00 02
                01 01 02 01 00 00
                01 05 02 01 00 00
                items[0].key
                java.lang.IllegalArgumentException: sku must not be empty
                """.lines().toList(), printed.toString().lines().toList());
    }

    @Test
    void thePageShowsTheExamples() {
        page.assertShowsExamplesOf(TypesPageTest.class);
    }

    @Test
    void aClassHasTheBytesOfItsRecord() {
        byte[] bytes = TypesPageTest_CustomerRecordCodec.INSTANCE.encodeWithVersion(new CustomerRecord("ann", 3), 1);
        Customer customer = TypesPageTest_CustomerCodec.INSTANCE.decodeWithVersion(bytes);

        assertEquals("ann", customer.getId());
        assertEquals(3, customer.getPoints());
        assertEquals(
                HEX.formatHex(bytes),
                HEX.formatHex(TypesPageTest_CustomerCodec.INSTANCE.encodeWithVersion(customer, 1)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aFinalCollectionThatWasStoredEmptyGetsItsInitialElementsBack(int version) {
        Roles empty = new Roles();
        empty.tagged.clear();
        empty.versioned.clear();
        empty.notFinal.clear();
        MessageCodec<Roles> codec = TypesPageTest_RolesCodec.INSTANCE;

        Roles decoded = codec.decodeWithVersion(codec.encodeWithVersion(empty, version));

        assertEquals(List.of("guest"), decoded.tagged);
        assertEquals(List.of("guest"), decoded.versioned);
        assertEquals(List.of(), decoded.notFinal);
        assertEquals(List.of(), decoded.initiallyEmpty);
    }

    @Test
    void adapterAppliesToListElements() {
        Translated translated = new Translated(List.of(Locale.GERMAN));

        assertEquals("02 03 64 65 00", encode(translated));
        assertEquals(translated, decode(Translated.class, encode(translated)));
    }

    @Test
    void aRecursiveRecordIsLimitedInDepth() {
        Category deepest = new Category("a".repeat(30_000), List.of());
        for (int depth = 0; depth < 16; depth++) {
            deepest = new Category("", List.of(deepest));
        }
        Category tooDeep = new Category("", List.of(deepest));
        String bytes = encode(deepest);
        String wrapped = "00 00 00 00 00 01 "
                + HEX.formatHex(ByteBuffer.allocate(4)
                        .putInt(HEX.parseHex(bytes).length)
                        .array()) + " " + bytes;

        assertEquals(deepest, decode(Category.class, bytes));
        assertTrue(assertThrows(InvalidValueException.class, () -> encode(tooDeep))
                .toString()
                .contains("depth exceeds 16"));
        assertTrue(assertThrows(MalformedMessageException.class, () -> decode(Category.class, wrapped))
                .toString()
                .contains("depth exceeds 16"));
    }

    @Test
    void unsupportedTypesDoNotCompile(@TempDir Path directory) throws IOException {
        for (String type : List.of(
                "ArrayList<String>",
                "HashMap<String, String>",
                "SequencedSet",
                "LinkedHashMap",
                "TreeMap",
                "List<List<String>>",
                "List<Map<String, String>>",
                "List<Optional<String>>",
                "List<Records>",
                "int[][]",
                "Map<BigDecimal, Long>",
                "Map<ZonedDateTime, Long>",
                "Set<byte[]>",
                "List<?>",
                "Object",
                "Map<String, Object>",
                "char",
                "Locale",
                "java.sql.Date")) {
            assertEquals(
                    List.of("ERROR UnsupportedType"),
                    CompiledMessage.of(directory, type + " field").diagnostics(),
                    type);
        }
    }

    @Test
    void taggedSealedFieldMustBeOptionalOrNullByDefault(@TempDir Path directory) throws IOException {
        CompiledMessage message = CompiledMessage.of(
                directory,
                "@KafkaField(tag = 0) Optional<Payment> optional",
                "@KafkaField(tag = 1, nullable = \"0+\", defaultValue = \"null\") Payment nullable",
                "Map<Sku, Optional<Payment>> values");

        assertEquals(List.of(), message.diagnostics());
        assertEquals(
                List.of("ERROR DefaultMissing"),
                CompiledMessage.of(directory, "@KafkaField(tag = 0) Payment plain")
                        .diagnostics());
    }

    private void examples(PrintWriter out) {
        out.println(encode(new Shipped(7L, null, 2, Instant.ofEpochSecond(1, 5))));

        out.println(decode(OrderEvent.class, "01 01 06 01 00 00 00 02 00 00"));

        out.println(encode(new Result(Status.PAID, KafkaError.INVALID_REQUEST)));
        out.println(decode(Result.class, "09 70 00"));

        Update update = decode(Update.class, "09");
        out.println(update + " " + update.status().constant());
        out.println(encode(update));
        out.println(encode(new Update(OpenEnum.of(Status.PAID))));

        out.println(encode(new Price(new BigDecimal("19.99"))));
        out.println(encode(new Price(new BigDecimal("0.00"))));

        out.println(encode(new Replica(Optional.of("a"), OptionalInt.of(7), OptionalInt.of(5))));
        out.println(encode(new Replica(Optional.empty(), OptionalInt.empty(), OptionalInt.empty())));

        out.println(encode(new Cart(Map.of(new Sku("b"), (short) 2, new Sku("a"), (short) 1))));

        out.println(encode(new Bill(new Payment.Cash(), Optional.empty())));
        out.println(encode(decode(Bill.class, "01 05 02 01 00 00"))); // unknown case 5

        try {
            decode(Cart.class, "00 00 00 01 00 00 00 02");
        } catch (MalformedMessageException e) {
            out.println(e.fieldPath().orElseThrow());
            out.println(e.getCause());
        }
    }

    @SuppressWarnings("unchecked") // records are final, so the runtime class is T
    private <T extends Record> String encode(T message) {
        return HEX.formatHex(firstVersion((Class<T>) message.getClass()).encode(message));
    }

    private <T> T decode(Class<T> type, String hex) {
        return firstVersion(type).decode(HEX.parseHex(hex));
    }

    private <T> VersionedCodec<T> firstVersion(Class<T> type) {
        return registry.codec(type).at(registry.codec(type).versions().lowest());
    }
}
