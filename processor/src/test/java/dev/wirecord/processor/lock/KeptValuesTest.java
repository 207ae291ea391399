package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.logical.RemovedFields;
import dev.wirecord.support.Page;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes edits that would give a program another value, pastes the advice of their errors, and passes values on. */
@Tag("slow")
class KeptValuesTest extends AdviceFixture {

    private static final String RESPONSE = "@KafkaMessage(apiKey = 1100, name = 'OrderResponse')";
    private static final String BY_NAME = "@KafkaEvent(byName = true)";
    private static final String CARD = "4111111111111111";
    private static final String MASK = """
            public record Card(String number) {}
            static class Mask {
                %1$s String toWire(Card card) { return card.number().substring(12); }
                %1$s Card fromWire(String wire) { return new Card(wire); }
            }
            """;

    private static JavaFileObject declared(String annotation, String components) {
        return withAnnotation(annotation, components, "");
    }

    /** Returns the code in the only error of a compilation, in the order of its advice. */
    private List<String> advice(String id, JavaFileObject... sources) throws IOException {
        List<String> errors = errors(clean("-proc:only").compile(sources));
        assertEquals(1, errors.size(), errors.toString());
        assertTrue(errors.getFirst().contains("[" + id + "]"), errors.getFirst());
        return Page.matches("`([^`]+)`", errors.getFirst());
    }

    private void replaceLine(String field, String line) throws IOException {
        Files.writeString(lock(), Files.readString(lock()).replaceFirst("(?m)^ {2}" + field + " .*", "  " + line));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            @KafkaMessage(apiKey = 1100, name = 'OrderResponse') | @(tag = 0) long refundCents | @(tag = 0) long feeCents
            @KafkaEvent(byName = false)                          | long refundCents            | long feeCents
            @KafkaEvent(byName = true)                           | @(tag = 5) long refundCents | @(tag = 5) long feeCents
            @KafkaEvent(byName = true)                           | long refundCents            | long refundcents
            """)
    void aNewNameMustBeStatedAsARename(String annotation, String before, String after) throws Exception {
        MessageCodec<Object> old = compile(declared(annotation, before));
        List<String> advice = advice("LockFieldName", declared(annotation, after));

        MessageCodec<Object> kept = compile(declared(annotation, advice.get(0)));
        assertEquals("RefundCents", kept.schema().body().fields().getFirst().name());
        assertEquals(create(old, 7L), pass(create(kept, 7L), kept, old));

        replaceLine("RefundCents", advice.get(1));
        MessageCodec<Object> renamed = compile(declared(annotation, after));
        assertEquals(create(old, 7L), pass(create(renamed, 7L), renamed, old));
        assertEquals(annotation.equals(RESPONSE) ? 0 : 1, RemovedFields.renewals(renamed.schema()));
    }

    @Test
    void anUntaggedFieldOfACustomApiKeepsItsName() throws Exception {
        MessageCodec<Object> old = compile(declared(RESPONSE, "long refundCents"));
        List<String> advice = advice("LockFieldName", declared(RESPONSE, "long feeCents"));
        assertEquals(1, advice.size(), "Another name in the lock would change the checksum: " + advice);

        MessageCodec<Object> kept = compile(declared(RESPONSE, advice.getFirst()));
        assertEquals("RefundCents", kept.schema().body().fields().getFirst().name());
        assertEquals(create(old, 7L), pass(create(kept, 7L), kept, old));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Instant", "Duration", "LocalDate", "OffsetDateTime", "BigDecimal", "UUID"})
    void anOldMessageHasNoValueForANewTimeDecimalOrUuid(String type) throws Exception {
        MessageCodec<Object> old = compile(declared(RESPONSE, "String id"));
        String field = advice("LockFieldNew", declared(RESPONSE, "String id, " + type + " at"))
                .getFirst();

        MessageCodec<Object> next = compile(declared(RESPONSE, "String id, " + field));

        assertEquals(
                "Order[id=7, at=Optional.empty]",
                pass(create(old, "7"), old, next).toString());
    }

    @Test
    void twoBranchesAreAdvisedDifferentTags() throws Exception {
        edit(declared(RESPONSE, "String id"));
        String released = Files.readString(lock());
        String first = advice("LockFieldNew", declared(RESPONSE, "String id, long afterId"))
                .getFirst();
        String second = advice("LockFieldNew", declared(RESPONSE, "String id, long minCents"))
                .getFirst();

        MessageCodec<Object> writer = compile(declared(RESPONSE, "String id, " + first));
        Files.writeString(lock(), released);
        MessageCodec<Object> reader = compile(declared(RESPONSE, "String id, " + second));

        assertEquals(create(reader, "7", 0L), pass(create(writer, "7", 4711L), writer, reader));
    }

    @Test
    void aForwarderThatRemovesAPrimitiveKeepsItsValue() throws Exception {
        MessageCodec<Object> old = compile(declared(BY_NAME, "boolean paid, TaggedFields unknown"));
        JavaFileObject forwarder = declared(BY_NAME, "TaggedFields unknown");
        Object paid = create(old, true, TaggedFields.EMPTY);

        replaceLine("Paid", advice("LockFieldRequired", forwarder).getFirst());
        MessageCodec<Object> next = compile(forwarder);

        assertEquals(paid, pass(pass(paid, old, next), next, old));
    }

    @Test
    void aRetiredPrimitiveIsNotPromisedToBeNull() throws Exception {
        MessageCodec<Object> old = compile(declared(BY_NAME, "boolean paid"));
        String retired = advice("LockFieldRequired", declared(BY_NAME, "")).get(1);

        MessageCodec<Object> next = release(
                withAnnotation(BY_NAME, "", retired),
                "[LockBytesChange] Retired.paid is retired, so released programs read it as its default");

        assertEquals(create(old, false), pass(create(next), next, old));
    }

    @Test
    void aFieldThatComesBackIsCountedOnceForEachReturn() throws Exception {
        List<String> releases = List.of("String note", "", "String note", "String note", "", "String note");
        List<Integer> counts = new ArrayList<>();
        for (String components : releases) {
            counts.add(RemovedFields.renewals(
                    compile(declared("@KafkaEvent(byName = true, dropsUnknownFields = true)", components))
                            .schema()));
        }

        assertEquals(List.of(0, 0, 1, 1, 1, 2), counts);
    }

    @Test
    void aConsumersClassWithTheWritersNameStillRejectsOtherEvents() throws Exception {
        MessageCodec<Object> confirmed =
                compile(declared("@KafkaEvent(byName = true, name = 'Confirmed')", "String id"));
        Files.delete(lock());
        MessageCodec<Object> own = compile(declared(BY_NAME, "String id"));
        Object value = create(confirmed, "7");
        String error = assertThrows(MalformedMessageException.class, () -> pass(value, confirmed, own))
                .getMessage();
        assertEquals(
                List.of("name", "type-id"), Page.matches("`([^`]+)`", error).subList(0, 2));

        editLock("type-id Order", "type-id Confirmed");
        MessageCodec<Object> next = compile(declared("@KafkaEvent(byName = true, name = 'Confirmed')", "String id"));

        assertEquals(create(next, "7"), pass(value, confirmed, next));
        assertThrows(MalformedMessageException.class, () -> pass(create(own, "7"), own, next));
    }

    @Test
    void aNewEventMayTakeATypeIdOnlyIfItStatesTheName() throws Exception {
        JavaFileObject order = declared(BY_NAME, "String id");
        String other = "public interface Other { @KafkaEvent(byName = true%s) record Order(String id) {} }";
        edit(order);

        String same = advice("LockTypeIdTaken", order, source("shop.Other", other.replace("%s", "")))
                .getLast();

        assertCompiles(clean("-proc:only"), order, source("shop.Other", other.replace("%s", ", " + same)));
        assertCompiles(clean("-proc:only"), order, source("shop.Other", other.replace("%s", "")));
    }

    private void assertMasks(MessageCodec<Object> codec, Object value) {
        String stored = new String(codec.encodeWithVersion(value, 1), StandardCharsets.ISO_8859_1);
        assertTrue(stored.contains("1111") && !stored.contains(CARD), stored);
    }

    private static Object nested(MessageCodec<Object> codec, String type, Object component) throws Exception {
        Class<?> record = codec.recordType().getClassLoader().loadClass("shop.Order$" + type);
        return record.getConstructors()[0].newInstance(component);
    }

    @Test
    void aListedAdapterMustBeUsable() throws Exception {
        String annotation = "@KafkaEvent(byName = true, adapters = Order.Mask.class)";
        advice("AdapterUnusable", withAnnotation(annotation, "Card card", MASK.formatted("")));

        MessageCodec<Object> codec = compile(withAnnotation(annotation, "Card card", MASK.formatted("static")));

        assertMasks(codec, create(codec, nested(codec, "Card", CARD)));
    }

    @Test
    void theAdapterOfANestedEventMustBeListedOrWaived() throws Exception {
        String types = MASK.formatted("static")
                + "@KafkaEvent(byName = true, adapters = Mask.class) public record Payment(Card card) {}";
        String waiver = advice("AdapterIgnored", withAnnotation(BY_NAME, "Payment payment", types))
                .getLast();

        compile(withAnnotation(BY_NAME, waiver + " Payment payment", types));
        Files.delete(lock());
        MessageCodec<Object> codec = compile(
                withAnnotation("@KafkaEvent(byName = true, adapters = Order.Mask.class)", "Payment payment", types));

        assertMasks(codec, create(codec, nested(codec, "Payment", nested(codec, "Card", CARD))));
    }

    @Test
    void aDataMessageStatesItsPrecision() throws Exception {
        String annotation = "@KafkaMessage(type = MessageType.DATA, versions = '0'%s)";
        Instant time = Instant.ofEpochSecond(1, 2);
        List<String> advice = advice("TimePrecision", declared(annotation.replace("%s", ""), "Instant at"));

        MessageCodec<Object> exact = compile(declared(annotation.replace("%s", ", " + advice.get(1)), "Instant at"));
        assertEquals(create(exact, time), pass(create(exact, time), exact, exact));

        Files.delete(lock());
        MessageCodec<Object> kept = compile(declared(annotation.replace("%s", ", " + advice.get(0)), "Instant at"));
        assertArrayEquals(
                new byte[] {0, 0, 0, 0, 0, 0, 3, (byte) 0xe8}, kept.at(0).encode(create(kept, time)));
        // Once it is locked, it has no choice to make.
        edit(declared(annotation.replace("%s", ""), "Instant at"));
    }

    @Test
    void aDeletedEventIsReportedAtItsLikelySuccessor() throws IOException {
        JavaFileObject unrelated = source("shop.Audit", "@KafkaEvent(byName = true) public record Audit(String by) {}");
        assertCompiles(clean("-proc:only"), unrelated, declared(BY_NAME, "String id, Long total"));

        String error = errors(clean("-proc:only")
                        .compile(
                                unrelated,
                                source("shop.Login", "@KafkaEvent(byName = true) public record Login(String user) {}"),
                                source(
                                        "shop.Purchase",
                                        "@KafkaEvent(byName = true) public record Purchase(String id, Long total) {}")))
                .getFirst();

        assertTrue(error.matches(".*Purchase.java.*LockMessageGone.*It may now be shop.Purchase\\..*"), error);
    }

    @Test
    void theAdviceForADeletedRecordHasNoPlaceholder() throws IOException {
        String place = "public record Place(String city) {}";
        edit(event("String id, Place place", place));

        String error =
                errors(clean("-proc:only").compile(event("String id", place))).getFirst();

        assertTrue(error.contains("declare place with its former type and `@KafkaField(after = \"id\")`"), error);
        assertFalse(error.contains("..."), error);
    }
}
