package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.RecordingWriter;
import dev.wirecord.conversation.Redactor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Explains subscriptions and assignments as kafka-clients serializes them, whole and truncated. */
class ConsumerProtocolTest {

    private static final String ASSIGNMENT = "ConsumerProtocolAssignment";

    private static String hex(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static String assignment(int version) {
        return hex(ConsumerProtocol.serializeAssignment(
                new Assignment(List.of(new TopicPartition("t", 7))), (short) version));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void theVersionPrefixIsReadAndReported(int version) {
        String note = "The bytes begin with an int16 version prefix, " + version + ". Offsets count from after it.";

        String out = Run.of("explain", "-b", "-a", ASSIGNMENT, "-v", "1", assignment(version))
                .expect(0)
                .out();
        Run decoded = Run.of("decode", "-b", "-a", ASSIGNMENT, "-v", "1", assignment(version))
                .expect(0);

        assertTrue(out.startsWith("Read as the body of " + ASSIGNMENT + " v" + version + ", from hex.\n" + note), out);
        assertEquals(7, decoded.json().at("/assignedPartitions/0/partitions/0").asInt());
        assertEquals(List.of(note), decoded.err().lines().skip(1).toList());
    }

    @Test
    void aBareBodyNeedsNoPrefix() {
        String out = Run.of(
                        "explain",
                        "-b",
                        "-a",
                        ASSIGNMENT,
                        "-v",
                        "1",
                        assignment(1).substring(4))
                .expect(0)
                .out();

        assertFalse(out.contains("version prefix"), out);
    }

    @Test
    void truncatedBytesWithAPrefixNameTheField() {
        String truncated = assignment(1).substring(0, assignment(1).length() - 2);

        String out = Run.of("explain", "-b", "-a", ASSIGNMENT, "-v", "1", truncated)
                .expect(1)
                .out();

        assertTrue(out.contains("may begin with an int16 version prefix, 1. The rest is invalid too: userData"), out);
    }

    @Test
    void aTruncatedSubscriptionInsideAMessageNamesTheField() {
        // Version 0 ends before ownedPartitions, which version 1 has.
        String body = hex(ConsumerProtocol.serializeSubscription(new Subscription(List.of("t")), (short) 0))
                .substring(4);
        String join = "000167 00002710 0000 0008636f6e73756d6572 00000001 000172 0000000d 0001" + body;

        String out = Run.of("explain", "-b", "-a", "JoinGroup", "-v", "0", join)
                .expect(0)
                .out();

        assertTrue(out.contains("not decoded as ConsumerProtocolSubscription: ownedPartitions: "), out);
    }

    @Test
    void theListingHasTheReasonAndCanBeExplainedAgain() throws IOException {
        String metadata = "000100000001000174ffffffff";
        String body = "000167 00002710 0000 0008636f6e73756d6572 00000001 000172 0000000d".replace(" ", "") + metadata;
        byte[] frame = HexFormat.of().parseHex("%08x000b000000000000000161%s".formatted(11 + body.length() / 2, body));
        ByteArrayOutputStream recording = new ByteArrayOutputStream();
        try (RecordingWriter writer = new RecordingWriter(recording, new Redactor(CodecRegistry.load()))) {
            writer.write(new Conversation("client", () -> "127.0.0.1:9092", InstantSource.system())
                    .request(ByteBuffer.wrap(frame)));
        }

        String listing = Run.withInput(recording.toByteArray(), "explain", "--trees")
                .expect(0)
                .out();
        Run again = Run.withInput(listing, "explain", "--json").expect(0);

        assertTrue(
                listing.contains("metadataError: \"not decoded as ConsumerProtocolSubscription: ownedPartitions"),
                listing);
        assertEquals(
                HexFormat.of().formatHex(frame),
                again.json().at("/messages/0/bytes").asText());
    }
}
