package dev.wirecord.kafka.entity;

import static dev.wirecord.kafka.entity.TestFrames.REGISTRY;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.Api;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.ErrorCodes;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.entity.Entity;
import dev.wirecord.entity.UnsupportedEntityException;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every request and response in every version, with seeded random values. */
@Tag("slow")
class EveryApiTest {

    private static final int SEEDS = 12;
    private static final String PREFIX = "tenant-\u00e4.";
    private static final List<Sample> SAMPLES = samples();

    @Test
    void everyStringUuidAndBytesFieldIsClassified() {
        Set<String> unclassified = new TreeSet<>();
        Set<String> withValue = new TreeSet<>();
        Set<String> declared = new TreeSet<>();
        for (Sample sample : SAMPLES) {
            RandomMessage message = sample.build(name -> name);
            Set<String> listed = texts(sample.list(message.frame()));
            message.entities.forEach((text, field) -> {
                if (!listed.remove(text)) {
                    unclassified.add(field);
                }
            });
            assertEquals(Set.of(), listed, () -> sample + " lists values of other fields");
            withValue.addAll(message.entities.values());
            withValue.addAll(message.otherFields);
            declared.addAll(sample.declaredFields());
        }

        assertEquals(Set.of(), unclassified, "add these fields to EntityFields or to " + OtherFields.FILE);
        assertEquals(declared, withValue, "the samples must give every field a value");
    }

    @Test
    void renamingChangesOnlyTheEntitiesAndCanBeUndone() {
        for (Sample sample : SAMPLES) {
            ByteBuffer original = sample.build(name -> name).frame();
            RandomMessage expected = sample.build(name -> PREFIX + name);

            ByteBuffer renamed = sample.rename(original, name -> PREFIX + name);

            assertEquals(expected.frame(), renamed, sample::toString);
            assertArrayEquals(expected.body, sample.rewriteWithKafkaClients(expected.body), sample::toString);
            assertEquals(original, sample.rename(renamed, name -> name.replace(PREFIX, "")), sample::toString);
        }
    }

    @Test
    void droppingRemovesTheNearestListElement() {
        // Names and ids end with the same hexadecimal digit.
        UnaryOperator<String> mapping = name -> name.charAt(name.length() - 1) < '5' ? null : PREFIX + name;
        for (Sample sample : SAMPLES) {
            ByteBuffer original = sample.build(name -> name).frame();
            RandomMessage expected = sample.build(mapping);
            if (expected.body == null) {
                assertThrows(
                        UnsupportedEntityException.class, () -> sample.rename(original, mapping), sample::toString);
            } else {
                assertEquals(expected.frame(), sample.rename(original, mapping), sample::toString);
            }
        }
    }

    @Test
    void anyKindOfBufferGivesTheSameResultAndIsLeftUnchanged() {
        for (Sample sample : SAMPLES.stream().filter(each -> each.number() < 2).toList()) {
            ByteBuffer frame = sample.build(name -> name).frame();
            ByteBuffer heap = embed(
                    frame,
                    ByteBuffer.allocate(frame.remaining() + 20).position(4).slice());
            ByteBuffer direct = embed(frame, ByteBuffer.allocateDirect(frame.remaining() + 20));
            for (ByteBuffer buffer : List.of(heap, heap.asReadOnlyBuffer(), direct, direct.asReadOnlyBuffer())) {
                buffer.order(ByteOrder.LITTLE_ENDIAN);
                assertEquals(sample.list(frame), sample.list(buffer), sample::toString);
                assertEquals(
                        sample.rename(frame, PREFIX::concat), sample.rename(buffer, PREFIX::concat), sample::toString);
                assertEquals(frame, buffer);
            }
        }
    }

    @Test
    void truncatedFramesAndTrailingBytesOfResponsesAreRejected() {
        for (Sample sample : SAMPLES.stream().filter(Sample::isParsed).toList()) {
            byte[] frame = sample.build(name -> name).frame().array();
            for (int length : new int[] {frame.length + 1, frame.length - 1, Math.max(4, frame.length / 2)}) {
                ByteBuffer changed = resized(frame, length);
                if (length > frame.length && sample.isRequest()) {
                    assertEquals(sample.list(ByteBuffer.wrap(frame)), sample.list(changed), sample::toString);
                } else {
                    assertThrows(MalformedMessageException.class, () -> sample.list(changed), sample::toString);
                }
            }
        }
    }

    @Test
    void aCorruptedBodyIsRejectedUnlessKafkaClientsFindsTheSameStructure() {
        int accepted = 0;
        int rejected = 0;
        for (Sample sample : SAMPLES.stream().filter(Sample::isParsed).toList()) {
            RandomMessage message = sample.build(name -> name);
            byte[] frame = message.frame().array();
            Random random = new Random(sample.seed());
            if (message.body.length == 0) {
                continue;
            }
            frame[frame.length - 1 - random.nextInt(message.body.length)] = (byte) (random.nextInt(6) - 2);
            ByteBuffer renamed;
            try {
                renamed = sample.rename(ByteBuffer.wrap(frame), PREFIX::concat);
            } catch (KafkaCodecException e) {
                rejected++;
                continue;
            }
            int start = frame.length - message.body.length;
            ByteBuffer rest = ByteBuffer.wrap(frame).position(start);
            sample.readStartWithKafkaClients(rest);
            if (rest.hasRemaining()) {
                // Only a request may have trailing bytes, and the walk must end at the same byte as kafka-clients.
                assertTrue(sample.isRequest(), sample::toString);
                int end = rest.position();
                assertEquals(sample.list(ByteBuffer.wrap(frame)), sample.list(resized(frame, end)), sample::toString);
                assertThrows(MalformedMessageException.class, () -> sample.list(resized(frame, end - 1)));
            }
            sample.readWithKafkaClients(renamed.position(start).limit(renamed.limit() - rest.remaining()));
            accepted++;
        }
        assertTrue(accepted > 1000 && rejected > 1000, accepted + " accepted, " + rejected + " rejected");
    }

    @Test
    void errorCodesInFramesAreThoseInTheirDecodedValues() {
        for (Sample sample : SAMPLES) {
            MessageSchema schema = sample.schema();
            if (schema.type() != MessageType.RESPONSE || sample.number() > 2) {
                continue;
            }
            RandomMessage response = sample.build(name -> name);
            Conversation conversation = new Conversation();
            Exchange exchange = conversation.request(sample.fullRequest());
            conversation.answer(exchange, response.frame());

            assertEquals(
                    ErrorCodes.in(schema, ValueReader.read(schema, sample.version(), ByteBuffer.wrap(response.body))),
                    ErrorCodes.in(REGISTRY, exchange),
                    sample::toString);
        }
    }

    private static ByteBuffer resized(byte[] frame, int length) {
        return ByteBuffer.wrap(Arrays.copyOf(frame, length)).putInt(0, length - Integer.BYTES);
    }

    private static ByteBuffer embed(ByteBuffer frame, ByteBuffer target) {
        return target.position(5).put(frame.duplicate()).flip().position(5);
    }

    private static Set<String> texts(List<Entity> entities) {
        Set<String> texts = new TreeSet<>();
        for (Entity entity : entities) {
            entity.name().ifPresent(name -> assertTrue(texts.add(name)));
            entity.topicId().ifPresent(id -> assertTrue(texts.add(id.toString())));
        }
        return texts;
    }

    private static List<Sample> samples() {
        List<Sample> samples = new ArrayList<>();
        for (Api api : REGISTRY.apis()) {
            // Envelope is always rejected.
            if (api.request().orElseThrow().versions().isNone() || api.apiKey() == ApiKeys.ENVELOPE) {
                continue;
            }
            for (MessageSchema schema : List.of(
                    REGISTRY.request(api.apiKey()).schema(),
                    REGISTRY.response(api.apiKey()).schema())) {
                for (int version = schema.versions().lowest();
                        version <= schema.versions().highest();
                        version++) {
                    // APIs with few versions need more samples to reach their deepest fields.
                    int count = version == schema.versions().highest() ? 3 * SEEDS : SEEDS;
                    for (int number = 0; number < count; number++) {
                        samples.add(new Sample(schema, version, number));
                    }
                }
            }
        }
        return samples;
    }
}
