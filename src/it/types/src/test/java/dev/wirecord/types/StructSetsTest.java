package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.io.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Sets of records, and arrays of objects. */
class StructSetsTest {

    record Tag(
            @KafkaField(versions = "1+", ignorable = true) byte rank, String name) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Tags(Set<Tag> tags) {}

    record Group(Set<Tag> tags) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Groups(List<Group> groups) {}

    record Blob(byte id, ByteBuffer data) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Blobs(
            ByteBuffer before,
            @KafkaField(versions = "1+", tag = 0) Set<Blob> blobs) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record PlainBlobs(Set<Blob> blobs) {}

    @SuppressWarnings("ArrayRecordComponent") // arrays are the subject
    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Arrays(String[] names, Status[] states) {}

    @Test
    void elementsAreSortedByTheirUnsignedBytesInTheVersion() {
        Tags tags = new Tags(ordered(tag(-1, "a"), tag(2, "aa"), tag(1, "b")));

        assertEquals("00000003 000161 000162 00026161".replace(" ", ""), encode(tags, 0));
        assertBytes("04 01026200 0203616100 ff026100 00", tags, 1);
    }

    /** The sorter compares the first eight bytes as one number, which it builds differently for a shorter element. */
    @Test
    void elementsBelowAndAboveEightBytesHaveOneOrder() {
        Tags tags = new Tags(ordered(tag(2, "a"), tag(1, "abcdefgh"), tag(1, "\u00e9"), tag(1, "b"), tag(1, "a")));

        assertBytes("06 01026100 01026200 0103c3a900 0109616263646566676800 02026100 00", tags, 1);
    }

    @Test
    void decodingKeepsTheOrderAndRejectsDuplicates() {
        assertEquals(
                List.of(tag(0, "b"), tag(0, "a")),
                List.copyOf(decode(Tags.class, 0, "00000002 000162 000161").tags()));
        assertEquals(
                "tags[1]",
                malformed(Tags.class, 0, "00000002 000161 000161").fieldPath().orElseThrow());
    }

    @Test
    void elementsThatAVersionMakesEqualAreRejected() {
        Group clash = new Group(ordered(tag(1, "a"), tag(0, "b"), tag(2, "a")));
        Groups groups = new Groups(List.of(new Group(Set.of()), clash, new Group(Set.of())));

        assertEquals(
                "Groups v0, groups[1].tags: duplicate: two elements have the same bytes in this version",
                invalid(groups, 0).getMessage());
        assertEquals(groups, decode(Groups.class, 1, encode(groups, 1)));
    }

    @Test
    void anInvalidElementHasItsPath() {
        assertEquals(
                "tags[1].name",
                invalid(new Tags(ordered(tag(0, "b"), tag(0, null))), 0)
                        .fieldPath()
                        .orElseThrow());
    }

    @Test
    void equalSetsHaveEqualBytesInEveryWriter() {
        Random random = new Random(5);
        for (int round = 0; round < 200; round++) {
            List<Blob> blobs = new ArrayList<>();
            for (int i = random.nextInt(12); i > 0; i--) {
                byte[] data = new byte[random.nextInt(3) * 4];
                random.nextBytes(data);
                blobs.add(new Blob((byte) random.nextInt(2), ByteBuffer.wrap(data)));
            }
            ByteBuffer before = ByteBuffer.allocate(8);
            String copied = encode(new Blobs(before, new LinkedHashSet<>(blobs)), 1);
            Collections.shuffle(blobs, random);
            Blobs shuffled = new Blobs(before, new LinkedHashSet<>(blobs));
            ByteWriter gathering = ByteWriter.gathering(5);
            codec(Blobs.class).write(gathering, shuffled, 1);

            assertEquals(copied, HexFormat.of().formatHex(gathering.toByteArray()));
            assertEquals(shuffled, decode(Blobs.class, 1, copied));
        }
    }

    /** Without a tag section, each element ends in a buffer that a gathering writer refers to instead of copying it. */
    @Test
    void elementsThatEndInAReferencedBufferAreSorted() {
        Set<Blob> blobs = new LinkedHashSet<>();
        for (int id : new int[] {3, 1, 2}) {
            blobs.add(new Blob(
                    (byte) id, ByteBuffer.wrap(String.valueOf(id).repeat(6).getBytes(UTF_8))));
        }
        ByteWriter gathering = ByteWriter.gathering(5);

        codec(PlainBlobs.class).write(gathering, new PlainBlobs(blobs), 0);

        assertEquals(
                "00000003" + "0100000006313131313131" + "0200000006323232323232" + "0300000006333333333333",
                HexFormat.of().formatHex(gathering.toByteArray()));
    }

    @Test
    void largeSetsWithLongCommonPrefixesAreSorted() {
        Random random = new Random(6);
        List<Tag> tags = new ArrayList<>();
        TreeSet<String> sorted = new TreeSet<>();
        while (tags.size() < 500) {
            String name = "x".repeat(random.nextInt(12)) + random.nextInt(1000);
            if (sorted.add("%04x".formatted(name.length()) + HexFormat.of().formatHex(name.getBytes(UTF_8)))) {
                tags.add(tag(0, name));
            }
        }

        assertEquals("000001f4" + String.join("", sorted), encode(new Tags(new LinkedHashSet<>(tags)), 0));
        tags.add(tag(1, tags.get(0).name()));
        assertEquals(
                "tags",
                invalid(new Tags(new LinkedHashSet<>(tags)), 0).fieldPath().orElseThrow());
    }

    @Test
    void anArrayHasTheBytesOfAList() {
        String hex = "00000001 000161 00000002 01 00".replace(" ", "");
        Status[] states = {Status.PAID, Status.NEW};

        assertEquals(hex, encode(new Arrays(new String[] {"a"}, states), 0));
        assertArrayEquals(new String[] {"a"}, decode(Arrays.class, 0, hex).names());
        assertArrayEquals(states, decode(Arrays.class, 0, hex).states());
        assertEquals(
                "names[0]",
                invalid(new Arrays(new String[1], states), 0).fieldPath().orElseThrow());
        assertEquals(
                "states[0]",
                invalid(new Arrays(new String[0], new Status[1]), 0).fieldPath().orElseThrow());
    }

    private static Tag tag(int rank, String name) {
        return new Tag((byte) rank, name);
    }

    private static Set<Tag> ordered(Tag... tags) {
        return new LinkedHashSet<>(List.of(tags));
    }
}
