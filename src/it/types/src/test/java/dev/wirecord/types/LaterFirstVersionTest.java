package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.codec;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The ranges of a field are judged within the versions of its message. */
class LaterFirstVersionTest {

    @KafkaMessage(type = MessageType.DATA, versions = "1", flexible = "1+")
    record Tagged(
            @KafkaField(tag = 0) String plain,
            @KafkaField(tag = 1, tagged = "0+") byte early,

            @KafkaField(tag = 2, versions = "1+", tagged = "0+")
            byte beforeItsVersions,

            @KafkaField(tag = 3, flexible = "0+") String overridden) {}

    @KafkaMessage(type = MessageType.DATA, versions = "1-2", flexible = "0+")
    record Nullable(
            @KafkaField(nullable = "1+") Integer count,

            @KafkaField(nullable = "1+", defaultValue = "null")
            String note,

            @KafkaField(nullable = "1-2", defaultValue = "null")
            String closed,

            @KafkaField(nullable = "1+") Optional<String> repeated,
            @KafkaField(nullable = "1+", tag = 0) String tagged) {}

    @KafkaStruct(versions = "1+")
    record Part(@KafkaField(nullable = "1+") Long id) {}

    @KafkaMessage(type = MessageType.DATA, versions = "2-3", flexible = "1+")
    record Valid(
            @KafkaField(nullable = "1+") String note,
            @KafkaField(versions = "1+", tag = 0) int count) {}

    /** Returns the versions, tagged versions and nullable versions of each field. */
    private static List<String> ranges(Class<?> type) {
        return codec(type).schema().fields().stream()
                .map(field -> field.versions() + " " + field.tagged() + " " + field.nullable())
                .toList();
    }

    @Test
    void tagsStartAtTheFirstVersion() {
        assertBytes("00", new Tagged("", (byte) 0, (byte) 0, ""), 1);
        assertBytes("04 00020261 010107 020108 03020262", new Tagged("a", (byte) 7, (byte) 8, "b"), 1);
        assertEquals(List.of("1+ 1+ none", "1+ 1+ none", "1+ 1+ none", "1+ 1+ none"), ranges(Tagged.class));
    }

    @Test
    void nullableNeedsOnlyTheVersionsOfTheMessage() {
        assertBytes("ff 00 00 00 01 000100", new Nullable(null, null, null, Optional.empty(), null), 1);
        assertBytes("01 00000007 00 0261 0262 0263 00", new Nullable(7, "a", "b", Optional.of("c"), ""), 2);
        assertEquals(
                List.of("0+ none 0+", "0+ none 0+", "0+ none 0+", "0+ none 0+", "0+ 0+ 0+"), ranges(Nullable.class));
    }

    @Test
    void aStructIsJudgedWithinItsOwnVersions() {
        assertEquals(new Part(null), new LaterFirstVersionTest_PartBuilder().build());
    }

    @Test
    void rangesWithoutAConflictStayAsWritten() {
        assertEquals(List.of("0+ none 1+", "1+ 1+ none"), ranges(Valid.class));
    }
}
