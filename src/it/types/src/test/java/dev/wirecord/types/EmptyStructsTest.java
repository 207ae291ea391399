package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.io.ByteWriter;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A struct without fields takes no bytes in a version that is not flexible. */
class EmptyStructsTest {

    record Options(@KafkaField(versions = "1+") int priority) {}

    record Line(long sku, Options options) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Basket(List<Line> lines) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Choices(List<Options> options) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Upload(ByteBuffer header, List<Options> options, ByteBuffer content) {}

    record Group(List<Options> options, String name) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Groups(Set<Group> groups) {}

    /** Has no tag section in version 1 either. */
    @KafkaStruct(versions = "0", common = true)
    record Mark() {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Marked(
            List<Mark> marks,
            @KafkaField(tag = 0, tagged = "1+") List<Mark> taggedMarks,
            @KafkaField(tag = 1, tagged = "1+") String text) {}

    @Test
    void anElementContainsOne() {
        assertBytes("00000001 0000000000000007", new Basket(List.of(new Line(7, new Options(0)))), 0);
    }

    @Test
    void anElementIsOne() {
        assertBytes("00000003", choices(3), 0);
        assertBytes("000003e8", choices(1000), 0);
        Object elements = ValueReader.read(
                        codec(Choices.class).schema(),
                        0,
                        ByteBuffer.wrap(HexFormat.of().parseHex("00000003")))
                .get("Options");
        assertEquals(3, ((List<?>) elements).size());
    }

    @Test
    void bothDirectionsLimitTheNumberOfEmptyElements() {
        assertEquals(
                "Choices v0, options: array length 1001 exceeds the limit of 1000 empty elements",
                invalid(choices(1001), 0).getMessage());
        assertEquals(
                "array length 1001 exceeds the remaining bytes and the limit of 1000 empty elements",
                malformed(Choices.class, 0, "000003e9").reason());
        assertBytes("000003e9" + "00000000".repeat(1001), choices(1001), 1);
    }

    @Test
    void aLongerArrayNeedsAsManyBytesAfterIt() {
        assertBytes("000007d0" + "00".repeat(2000) + "000007d4" + "000007d0" + "00".repeat(2000), upload(2004), 0);
        assertEquals(
                "Upload v0, options: array length 2005 exceeds the limit of 1000 empty elements",
                invalid(upload(2005), 0).getMessage());
    }

    @Test
    void aGatheringWriterCountsTheBytesThatItDoesNotCopy() {
        ByteWriter out = ByteWriter.gathering(1024);

        assertThrows(InvalidValueException.class, () -> codec(Upload.class).write(out, upload(2005), 0));
        codec(Upload.class).write(out, upload(2004), 0);

        assertEquals(upload(2004), codec(Upload.class).at(0).decode(out.toByteArray()));
    }

    @Test
    void bytesAfterATaggedFieldDoNotCountForAnArrayInIt() {
        List<Mark> many = Collections.nCopies(1001, new Mark());
        Marked readable = new Marked(many, List.of(new Mark()), "x".repeat(2000));
        var codec = codec(Marked.class).at(1);

        assertEquals(readable, codec.decode(codec.encode(readable)));
        assertEquals(
                "Marked v1, taggedMarks: array length 1001 exceeds the limit of 1000 empty elements",
                invalid(new Marked(List.of(), many, readable.text()), 1).getMessage());
    }

    @Test
    void sortingCannotMakeAnArrayUnreadable() {
        Set<Group> groups = new LinkedHashSet<>(
                List.of(new Group(choices(1001).options(), ""), new Group(List.of(), "x".repeat(2000))));

        assertEquals(
                "groups[0].options", invalid(new Groups(groups), 0).fieldPath().orElseThrow());
    }

    @Test
    void aTruncatedArrayIsMalformed() {
        assertEquals(
                "options", malformed(Choices.class, 0, "000000").fieldPath().orElseThrow());
        assertEquals(
                "options[1].priority",
                malformed(Choices.class, 1, "00000002 00000001").fieldPath().orElseThrow());
    }

    private static Upload upload(int count) {
        return new Upload(ByteBuffer.allocate(2000), choices(count).options(), ByteBuffer.allocate(2000));
    }

    private static Choices choices(int count) {
        return new Choices(Collections.nCopies(count, new Options(0)));
    }
}
