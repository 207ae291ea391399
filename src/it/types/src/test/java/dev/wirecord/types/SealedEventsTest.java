package dev.wirecord.types;

import static dev.wirecord.types.Codecs.codec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.TaggedFields;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** {@code @KafkaEvent} on a sealed interface. */
class SealedEventsTest {

    @KafkaEvent(byName = false)
    sealed interface OrderEvent {
        @KafkaCode(0)
        record Placed(String customer) implements OrderEvent {}

        @KafkaCode(1)
        record Paid(int cents) implements OrderEvent {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements OrderEvent {}
    }

    /** The next generation of {@link OrderEvent}, with cases that are not nested in it. */
    @KafkaEvent(byName = false, name = "NextOrderEvent", versions = "1-2")
    sealed interface Next permits Placed, Paid, Shipped, Other {}

    @KafkaCode(0)
    record Placed(String customer) implements Next {}

    @KafkaCode(1)
    record Paid(int cents, @KafkaField(versions = "2+") String method) implements Next {}

    @KafkaCode(2)
    record Shipped(Instant at, List<String> parcels) implements Next {}

    @KafkaUnknown
    record Other(TaggedFields fields) implements Next {}

    @KafkaEvent(byName = false, versions = "1-2")
    record Envelope(@KafkaField(nullable = "none") Next value) {}

    private static final MessageCodec<OrderEvent> OLD = codec(OrderEvent.class);
    private static final MessageCodec<Next> NEXT = codec(Next.class);

    private static <T> String write(MessageCodec<T> codec, T value) {
        int version = codec.lowestVersionIn(Versions.from(1)).applyAsInt(value);
        return HexFormat.of().formatHex(codec.encodeWithVersion(value, version));
    }

    private static <T> T read(MessageCodec<T> codec, String hex) {
        return codec.decodeWithVersion(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    @Test
    void aCaseIsATaggedField() {
        String hex = "0001  01 01 06 01 00000002 00  00";

        assertEquals(hex.replace(" ", ""), write(OLD, new OrderEvent.Paid(2)));
        assertEquals(new OrderEvent.Paid(2), read(OLD, hex));
    }

    @Test
    void hasTheSchemaAndBytesOfARecordWithOneRequiredComponent() {
        MessageCodec<Envelope> envelope = codec(Envelope.class);

        assertEquals(envelope.schema().body().fields(), NEXT.schema().body().fields());
        for (Next event : List.of(
                new Placed(null), new Paid(1, null), new Paid(1, "card"), new Shipped(Instant.MAX, List.of("a")))) {
            assertEquals(write(envelope, new Envelope(event)), write(NEXT, event));
            assertEquals(event, read(NEXT, write(NEXT, event)));
        }
    }

    @Test
    void onlyAValueThatNeedsItGetsTheNewVersion() {
        assertEquals(write(OLD, new OrderEvent.Paid(2)), write(NEXT, new Paid(2, null)));
        assertTrue(write(NEXT, new Paid(2, "card")).startsWith("0002"));
    }

    @Test
    void anOlderGenerationForwardsANewEventType() {
        String shipped = write(NEXT, new Shipped(Instant.ofEpochSecond(1, 5), null));

        assertEquals(shipped, write(OLD, assertInstanceOf(OrderEvent.Other.class, read(OLD, shipped))));
    }

    @Test
    void errorsNameTheCase() {
        Next event = new Shipped(null, Collections.singletonList(null));

        assertEquals(
                Optional.of("value.shipped.parcels[0]"),
                assertThrows(InvalidValueException.class, () -> write(NEXT, event))
                        .fieldPath());
        assertThrows(InvalidValueException.class, () -> NEXT.encodeWithVersion(null, 1));
        assertThrows(MalformedMessageException.class, () -> read(NEXT, "0001 00 00"));
    }

    @Test
    void theLookupOfACaseNamesTheInterface() {
        String message = assertThrows(UnknownApiException.class, () -> codec(OrderEvent.Paid.class))
                .getMessage();

        assertTrue(message.endsWith("use " + OrderEvent.class.getName() + " instead"), message);
    }
}
