package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Every constructor besides the canonical one changes the values, so that a call to it shows. */
class ConstructorsTest {

    @KafkaValue
    record Id(Long value) {
        Id(long wrong) {
            this(Long.valueOf(wrong + 1));
        }
    }

    @KafkaValue
    record Level(int value) {
        Level(Integer wrong) {
            this(wrong + 1);
        }
    }

    record Note(
            @KafkaField(versions = "1+", nullable = "1+", defaultValue = "null")
            String text) {
        Note(StringBuilder wrong) {
            this("wrong" + wrong);
        }
    }

    record Names(@KafkaField(versions = "1+") List<String> all) {
        Names(Collection<Integer> wrong) {
            this(List.<String>of("wrong" + wrong.size()));
        }
    }

    record Tags(Set<String> all) {
        Tags(Collection<Integer> wrong) {
            this(Set.<String>of("wrong" + wrong.size()));
        }
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Overloads(
            Id id,
            List<Level> levels,
            Note note,
            Names names,
            @KafkaField(versions = "1+") Note later,
            @KafkaField(versions = "1+") Tags tags) {}

    @Test
    void codecAndBuilderCallTheCanonicalConstructor() {
        Note none = new Note((String) null);
        Overloads expected = new Overloads(
                new Id(Long.valueOf(0)),
                List.of(new Level(2)),
                none,
                new Names(List.<String>of()),
                none,
                new Tags(Set.<String>of()));
        assertBytes("0000000000000000 00000001 00000002", expected, 0);
        assertEquals(
                expected,
                new ConstructorsTest_OverloadsBuilder()
                        .levels(expected.levels())
                        .build());
    }
}
