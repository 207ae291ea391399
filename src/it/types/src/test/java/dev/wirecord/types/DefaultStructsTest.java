package dev.wirecord.types;

import static dev.wirecord.types.Codecs.decode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Decoded messages share the default of an absent struct only if nothing can tell the copies apart. */
class DefaultStructsTest {

    record History(List<String> pages) {
        History {
            pages = new ArrayList<>(pages);
        }
    }

    record Outer(History history) {}

    record Note(@KafkaField(adapter = Note.class) StringBuilder text) {
        static String toWire(StringBuilder text) {
            return text.toString();
        }

        static StringBuilder fromWire(String text) {
            return new StringBuilder(text);
        }
    }

    record Trace(String id) {
        Trace {
            id = id.isEmpty() ? UUID.randomUUID().toString() : id;
        }
    }

    record Blob(ByteBuffer data) {}

    record Leader(int id, String host) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Session(
            @KafkaField(versions = "1+") History history,
            @KafkaField(tag = 0) Outer outer,
            @KafkaField(tag = 1) Note note,
            @KafkaField(tag = 2) Trace trace,
            @KafkaField(tag = 3) Blob blob,
            @KafkaField(tag = 4) Leader leader) {}

    private final Session first = decode(Session.class, 0, "00");

    @Test
    void changesToOneMessageDoNotReachTheNext() {
        first.history().pages().add("a");
        first.outer().history().pages().add("b");
        first.note().text().append("c");
        Session second = decode(Session.class, 0, "00");

        assertEquals(List.of(), second.history().pages());
        assertEquals(List.of(), second.outer().history().pages());
        assertEquals("", second.note().text().toString());
        assertNotSame(first.blob().data(), second.blob().data());
    }

    @Test
    void aValueThatTheConstructorSuppliesIsNotReused() {
        assertNotEquals(first.trace(), decode(Session.class, 0, "00").trace());
    }

    @Test
    void anImmutableDefaultIsAllocatedOnce() {
        assertSame(first.leader(), decode(Session.class, 0, "00").leader());
    }
}
