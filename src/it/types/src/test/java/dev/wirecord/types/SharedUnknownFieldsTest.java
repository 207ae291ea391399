package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Copies a record with a field of a newer program from one message into another. */
class SharedUnknownFieldsTest {

    record Address(String city, TaggedFields unknown) implements Serializable {}

    @KafkaEvent(byName = true)
    record Ordered(Address address) {}

    @KafkaEvent(byName = true)
    record Invoiced(Address address) {}

    @KafkaEvent(byName = false)
    record Shipped(Address address) {}

    @KafkaMessage(type = MessageType.DATA, versions = "1", flexible = "0+")
    record Label(Address address) {}

    @KafkaEvent(byName = false)
    record Route(Set<Address> addresses) {}

    private static final Address NEWER = new Address("Oslo", TaggedFields.of(TaggedField.of(3, (byte) 1, (byte) 0)));

    @Test
    void fieldsOfAnEventByNameAreWrittenOnlyByName() throws Exception {
        Address read = copy(new Ordered(NEWER)).address();
        Address extended = new Address("Oslo", read.unknown().with(TaggedField.of(4, (byte) 1)));

        for (Address address : List.of(read, extended, javaSerialized(read))) {
            assertEquals(address, copy(new Invoiced(address)).address());
            assertRejected(new Shipped(address), "were read from an event by name");
            assertRejected(new Label(address), "were read from an event by name");
            assertRejected(new Route(Set.of(address, new Address("Bern", TaggedFields.EMPTY))), "an event by name");
        }
    }

    @Test
    void fieldsOfOtherMessagesAreNotWrittenByName() {
        Address read = copy(new Shipped(NEWER)).address();

        assertEquals(NEWER, copy(new Label(read)).address());
        assertRejected(new Ordered(read), "encodes them differently than an event by name");
    }

    @Test
    void aRecordWithoutUnknownFieldsIsWrittenAnywhere() {
        Address known =
                copy(new Ordered(new Address("Oslo", TaggedFields.EMPTY))).address();

        assertEquals(known, copy(new Label(known)).address());
    }

    private static void assertRejected(Record message, String reason) {
        String text = String.valueOf(
                assertThrows(InvalidValueException.class, () -> copy(message)).getMessage());
        assertTrue(text.contains("address") && text.contains(reason), text);
    }

    @SuppressWarnings("unchecked") // A record's class is its type.
    private static <T extends Record> T copy(T message) {
        MessageCodec<T> codec = CodecRegistry.codecOf((Class<T>) message.getClass());
        return codec.decodeWithVersion(codec.encodeWithVersion(message, 1));
    }

    private static Address javaSerialized(Address address) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(address);
        }
        return (Address) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    }
}
