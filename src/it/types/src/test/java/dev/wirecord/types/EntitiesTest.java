package dev.wirecord.types;

import static dev.wirecord.annotation.EntityType.GROUP_ID;
import static dev.wirecord.annotation.EntityType.TOPIC_NAME;
import static dev.wirecord.annotation.EntityType.TRANSACTIONAL_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.entity.Entities;
import dev.wirecord.entity.Entity;
import dev.wirecord.entity.EntityMapper;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Entities in custom messages. Kafka's own have none in tagged fields. */
class EntitiesTest {

    private static final short API_KEY = 9100;
    private static final UUID ID = new UUID(1, 2);
    private static final EntityMapper PREFIX = (type, name) -> name.equals("foreign") ? null : "a." + name;

    @KafkaMessage(type = MessageType.REQUEST, apiKey = API_KEY, versions = "0-1", flexible = "0+")
    record MirrorRequest(
            @KafkaField(entityType = GROUP_ID) String group,
            List<Source> sources,

            @KafkaField(entityType = TRANSACTIONAL_ID, tag = 0, tagged = "0+")
            String transaction,

            @KafkaField(tag = 1, tagged = "1+") List<Target> targets) {}

    @KafkaStruct
    record Source(@KafkaField(entityType = TOPIC_NAME) String topic, ByteBuffer payload) {}

    @KafkaStruct
    record Target(
            UUID topicId,

            @KafkaField(entityType = TOPIC_NAME, tag = 0, tagged = "1+")
            String topic) {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = API_KEY, versions = "0-1", flexible = "0+")
    record MirrorResponse(short errorCode) {}

    private final CodecRegistry registry = CodecRegistry.load();
    private final Frames frames = new Frames(registry);
    private final Entities entities = new Entities(registry);

    @Test
    void listsTaggedFieldsAndPairsNamesWithIds() {
        ByteBuffer frame = frame(
                new MirrorRequest("g", List.of(source("s", 0)), "x", List.of(new Target(ID, "t"), new Target(ID, ""))));

        assertEquals(
                List.of(
                        "GROUP_ID \"g\"",
                        "TOPIC_NAME \"s\"",
                        "TRANSACTIONAL_ID \"x\"",
                        "TOPIC_NAME \"t\" with id " + ID,
                        "TOPIC_NAME with id " + ID),
                entities.list(frame).stream().map(Entity::toString).toList());
    }

    @Test
    void correctsNestedTagSizesAcrossVarintBoundaries() {
        for (int length = 90; length < 135; length++) {
            String name = "n".repeat(length);
            MirrorRequest request =
                    new MirrorRequest("g", List.of(), name, List.of(new Target(ID, name), new Target(ID, "foreign")));

            assertEquals(
                    frame(new MirrorRequest("a.g", List.of(), "a." + name, List.of(new Target(ID, "a." + name)))),
                    join(entities.rename(frame(request), PREFIX)));
        }
    }

    @Test
    void longPayloadsStayViewsOfADirectBuffer() {
        ByteBuffer heap = frame(withSources("", source("s", 5000), source("t", 10), source("u", 20_000)));
        ByteBuffer direct =
                ByteBuffer.allocateDirect(heap.remaining()).put(heap).flip();

        ByteBuffer[] parts = entities.rename(direct, PREFIX);

        assertEquals(
                frame(withSources("a.", source("a.s", 5000), source("a.t", 10), source("a.u", 20_000))), join(parts));
        assertEquals(
                List.of(false, true, false, true),
                Arrays.stream(parts).map(ByteBuffer::isDirect).toList());
        assertTrue(parts[0].remaining() + parts[2].remaining() < 100);
    }

    @Test
    void otherFramesAreOneBuffer() {
        assertEquals(1, entities.rename(frame(withSources("", source("s", 1023), source("t", 1023))), PREFIX).length);

        ByteBuffer frame = frame(withSources("", source("s", 5000)));
        ByteBuffer[] unchanged = entities.rename(frame, (type, name) -> name);
        frame.put(100, (byte) 1);
        assertEquals(List.of(frame), List.of(unchanged));
    }

    @Test
    void anOverlongNameIsAnError() {
        var error = assertThrows(
                InvalidValueException.class,
                () -> entities.rename(frame(withSources("")), (type, name) -> "\u00e9".repeat(16_384)));

        assertEquals(
                "MirrorRequest v1: the replacement for group must be at most 32767 bytes, but was 32768",
                error.getMessage());
    }

    /** Each body is a variation of 0267 01 00: the group "g", no sources and no tagged fields. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 | 0267 01 02 00020278 00020279 | tags must be in ascending order, but 0 follows 0",
                "1 | 0267 01 02 010101 00020278   | tags must be in ascending order, but 0 follows 1",
                "1 | 0267 01 01 0003027800        | tagged field transaction is shorter than its declared size",
                "1 | 0267 01 01 00010278          | expected 1 more byte",
                "0 | 0267 01 01 010101            | tag 1 (Targets) is not valid in this version",
                "1 | 820067 01 00                 | varint must be in its shortest form",
                "1 | 0267 02 0273 8100 00 00      | varint must be in its shortest form",
                "1 | ffffffff0f                   | varint must fit into 31 bits",
                "1 | 02ff 01 00                   | string must be valid UTF-8",
                "1 | 03c1a7 01 00                 | string must be valid UTF-8",
                "1 | 00 01 00                     | group has the invalid length -1",
                "1 | 0267 00 00                   | sources has the invalid element count -1",
                "1 | 0267 ffffffff07 00           | sources has the invalid element count 2147483646"
            })
    void rejectsWhatKafkaCouldParseDifferently(int version, String body, String reason) {
        ByteBuffer frame = frame(version, body);

        assertEquals(
                reason,
                assertThrows(MalformedMessageException.class, () -> entities.list(frame))
                        .reason());
        assertThrows(MalformedMessageException.class, () -> entities.rename(frame, PREFIX));
    }

    @Test
    void rejectsAWrongSizePrefix() {
        ByteBuffer frame = frame(1, "0267 01 00").putInt(0, 15);

        assertEquals(
                "MirrorRequest v1, byte 4: size prefix must be 16, but was 15 (16 bytes left)",
                assertThrows(MalformedMessageException.class, () -> entities.list(frame))
                        .getMessage());
    }

    @Test
    void acceptsAnEncodedReplacementCharacter() {
        assertEquals(
                "\uFFFD",
                entities.list(frame(1, "04efbfbd 01 00")).get(0).name().orElseThrow());
    }

    private static Source source(String topic, int payloadSize) {
        return new Source(topic, ByteBuffer.allocate(payloadSize));
    }

    private static MirrorRequest withSources(String prefix, Source... sources) {
        return new MirrorRequest(prefix + "g", List.of(sources), "", List.of());
    }

    private ByteBuffer frame(MirrorRequest request) {
        return ByteBuffer.wrap(frames.encodeRequest(new RequestHeader(API_KEY, 1, 7, "c"), request));
    }

    private ByteBuffer frame(int version, String hex) {
        byte[] body = HexFormat.of().parseHex(hex.replace(" ", ""));
        return ByteBuffer.wrap(FrameBytes.of(registry.request(API_KEY).schema(), version, 7, "c", body));
    }

    private static ByteBuffer join(ByteBuffer[] parts) {
        ByteBuffer all = ByteBuffer.allocate(
                Arrays.stream(parts).mapToInt(ByteBuffer::remaining).sum());
        Arrays.stream(parts).forEach(part -> all.put(part.duplicate()));
        return all.flip();
    }
}
