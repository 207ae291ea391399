package dev.wirecord.types;

import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.LongText;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks the fix that the error for a null names, and that the fix works. */
class NullAdviceTest {

    private static final String DECLARE = "declare @KafkaField(nullable = \"0+\")";
    private static final String RELEASED =
            ". That changes the wire format, so if the field is released, add a new nullable field instead";

    record Part(String name) {}

    @KafkaMessage(type = MessageType.DATA, versions = "1", flexible = "0+")
    record Strict(
            String text,
            UUID id,
            Long count,
            Status status,
            DayOfWeek day,
            Instant at,
            LocalDateTime local,
            BigDecimal total,
            Part part,
            Sku sku,
            @KafkaField(adapter = LongText.class) String body,
            @KafkaField(versions = "1+", tag = 0) String note,
            List<String> names,
            Map<String, Long> counts,
            @KafkaField(defaultValue = "3") Integer retries,
            @KafkaField(defaultValue = "MONDAY") DayOfWeek start,
            List<Part> parts,
            Optional<String> rack,
            OptionalInt lag,
            @KafkaField(absent = "-1") OptionalInt epoch,
            TaggedFields others) {}

    @KafkaMessage(type = MessageType.DATA, versions = "1", flexible = "0+")
    record Fixed(
            @KafkaField(nullable = "0+") String text,
            @KafkaField(nullable = "0+") UUID id,
            @KafkaField(nullable = "0+") Long count,
            @KafkaField(nullable = "0+") Status status,
            @KafkaField(nullable = "0+") DayOfWeek day,
            @KafkaField(nullable = "0+") Instant at,
            @KafkaField(nullable = "0+") LocalDateTime local,
            @KafkaField(nullable = "0+") BigDecimal total,
            @KafkaField(nullable = "0+") Part part,
            @KafkaField(nullable = "0+") Sku sku,

            @KafkaField(adapter = LongText.class, nullable = "0+")
            String body,

            @KafkaField(versions = "1+", tag = 0, nullable = "0+")
            String note,

            @KafkaField(nullable = "0+") List<String> names,
            @KafkaField(nullable = "0+") Map<String, Long> counts,
            @KafkaField(nullable = "0+") Integer retries,
            @KafkaField(nullable = "0+") DayOfWeek start) {}

    private static NullAdviceTest_StrictBuilder valid() {
        return new NullAdviceTest_StrictBuilder().day(DayOfWeek.MONDAY).sku(new Sku("a"));
    }

    private static void assertAdvice(String path, String advice, NullAdviceTest_StrictBuilder message) {
        assertEquals(
                "Strict v1: " + path + " is null; " + advice,
                invalid(message.build(), 1).getMessage());
    }

    @Test
    void aFieldCanBecomeNullable() {
        String advice = "set a value, or " + DECLARE + RELEASED;
        assertAdvice("text", advice, valid().text(null));
        assertAdvice("id", advice, valid().id(null));
        assertAdvice("count", advice, valid().count(null));
        assertAdvice("status", advice, valid().status(null));
        assertAdvice("day", advice, valid().day(null));
        assertAdvice("at", advice, valid().at(null));
        assertAdvice("local", advice, valid().local(null));
        assertAdvice("total", advice, valid().total(null));
        assertAdvice("part", advice, valid().part(null));
        assertAdvice("sku", advice, valid().sku(null));
        assertAdvice("body", advice, valid().body(null));
        assertAdvice("note", advice, valid().note(null));
        assertAdvice("parts[0].name", advice, valid().parts(List.of(new Part(null))));
    }

    @Test
    void aCollectionCanBeEmpty() {
        String advice = "set a value, which may be empty, or " + DECLARE + RELEASED;
        assertAdvice("names", advice, valid().names(null));
        assertAdvice("counts", advice, valid().counts(null));
    }

    @Test
    void aNullableNumberOrEnumHasNoOtherDefault() {
        String advice = "set a value, or " + DECLARE + " and remove its defaultValue" + RELEASED;
        assertAdvice("retries", advice, valid().retries(null));
        assertAdvice("start", advice, valid().start(null));
    }

    @Test
    void theAdvisedDeclarationsAcceptNull() {
        Fixed nulls = new Fixed(
                null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null);
        assertEquals(nulls, decode(Fixed.class, 1, encode(nulls, 1)));
    }

    @Test
    @SuppressWarnings("NullOptional") // the fault under test
    void typesThatCannotBeNullableGetOtherAdvice() {
        assertAdvice("rack", "use an empty optional", valid().rack(null));
        assertAdvice("lag", "use an empty optional", valid().lag(null));
        assertAdvice("epoch", "use an empty optional", valid().epoch(null));
        String advice = "elements must not be null, so remove or replace it";
        assertAdvice("names[1]", advice, valid().names(Arrays.asList("", null)));
        assertAdvice("parts[0]", advice, valid().parts(Collections.singletonList(null)));
    }
}
