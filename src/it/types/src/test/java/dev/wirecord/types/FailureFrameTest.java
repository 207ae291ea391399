package dev.wirecord.types;

import static dev.wirecord.types.Codecs.REGISTRY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.CallFailedException;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.explain.ByteGrid;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.TextRenderer;
import dev.wirecord.frame.FailureFrame;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.support.Page;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the frames of failed calls against the vectors in the manual. Version 1 of each API is flexible. */
class FailureFrameTest {

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1870, versions = "0-1", flexible = "1+")
    record LevelRequest() {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1870, versions = "0-1", flexible = "1+")
    record LevelResponse(KafkaError error, int available) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1871, versions = "0-1", flexible = "1+")
    record FundsRequest() {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1871, versions = "0-1", flexible = "1+")
    record FundsResponse(long cents) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1872, versions = "0-1", flexible = "1+")
    record TallyRequest() {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1872, versions = "0-1", flexible = "1+")
    record TallyResponse(short count) {}

    record Size(
            short small,
            @KafkaField(versions = "1+", ignorable = true) int large) {}

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 1873, versions = "0-1", flexible = "none")
    record GrowingRequest() {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 1873, versions = "0-1", flexible = "none")
    record GrowingResponse(Size size) {}

    private static final Map<String, Integer> KEYS = Map.of("Stock", 1870, "Balance", 1871, "Count", 1872);
    private static final Explainer EXPLAINER = new Explainer(REGISTRY);

    record Vector(int apiKey, int version, String hex, String readAs) {

        ByteBuffer frame() {
            return bytes(hex);
        }

        boolean isFailure() {
            return !readAs.contains("=");
        }
    }

    private static List<Vector> vectors() {
        List<Vector> vectors = Page.read("reference/format.md").section("A failed call").rows().stream()
                .map(row -> row.stream().map(cell -> cell.replace("`", "")).toList())
                .filter(row -> row.size() == 4 && row.get(0).contains("("))
                .map(row -> new Vector(
                        KEYS.get(row.get(0).substring(0, row.get(0).indexOf('('))),
                        row.get(1).equals("yes") ? 1 : 0,
                        row.get(2),
                        row.get(3)))
                .toList();
        assertEquals(8, vectors.size());
        return vectors;
    }

    static List<Vector> failures() {
        return vectors().stream().filter(Vector::isFailure).toList();
    }

    static List<Vector> successes() {
        return vectors().stream().filter(vector -> !vector.isFailure()).toList();
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    private static ByteBuffer create(int apiKey, int version, String message) {
        return new ErrorResponses(REGISTRY)
                .createFailure(new RequestId(apiKey, version, 7), KafkaError.POLICY_VIOLATION, message)
                .orElseThrow();
    }

    private static CallFailedException failure(Frames frames, ByteBuffer frame, int apiKey, int version) {
        return assertThrows(CallFailedException.class, () -> frames.decodeResponse(frame, apiKey, version));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void writesTheVector(Vector vector) {
        assertEquals(vector.frame(), create(vector.apiKey(), vector.version(), "no"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void framesReportsTheFailureAndMovesToTheNextFrame(Vector vector) {
        int size = vector.frame().remaining();
        for (ReadProfile profile : ReadProfile.values()) {
            Frames frames = new Frames(REGISTRY, profile, ReadLimits.DEFAULT);
            ByteBuffer twice = ByteBuffer.allocateDirect(2 * size)
                    .put(vector.frame())
                    .put(vector.frame())
                    .flip();
            CallFailedException failure = failure(frames, twice, vector.apiKey(), vector.version());

            assertEquals(
                    vector.readAs(),
                    failure.error().code()
                            + failure.errorMessage().map(text -> ", " + text).orElse(""));
            assertEquals(size, twice.position());

            twice.position(size + Integer.BYTES);
            assertEquals(
                    failure.getMessage(),
                    failure(frames.withUnprefixedInput(), twice, vector.apiKey(), vector.version())
                            .getMessage());
            assertFalse(twice.hasRemaining());
        }
    }

    @ParameterizedTest
    @MethodSource("successes")
    void framesReadsTheSuccess(Vector vector) {
        for (ReadProfile profile : ReadProfile.values()) {
            Object body = new Frames(REGISTRY, profile, ReadLimits.DEFAULT)
                    .decodeResponse(vector.frame(), vector.apiKey(), vector.version())
                    .body();

            assertEquals(body.getClass().getSimpleName() + "[" + vector.readAs() + "]", body.toString());
        }
        MessageTree tree = EXPLAINER.response(vector.frame(), vector.apiKey(), vector.version());
        assertEquals(Optional.empty(), tree.failedCall());
        assertTrue(tree.body().isPresent());
    }

    @ParameterizedTest
    @MethodSource("failures")
    void theTreeShowsAFailedCallWithoutFields(Vector vector) {
        MessageTree tree = EXPLAINER.response(vector.frame(), vector.apiKey(), vector.version());
        KafkaError error = vector.readAs().equals("-1") ? KafkaError.UNKNOWN_SERVER_ERROR : KafkaError.POLICY_VIOLATION;
        String text = TextRenderer.render(tree);

        assertTrue(tree.isSound());
        assertEquals(Optional.empty(), tree.values());
        assertTrue(tree.title().contains(", failed with " + error + ", "), tree.title());
        assertTrue(text.matches("(?s).*failed_call +=? ?" + error.code() + " \\(" + error + "\\).*"), text);
        assertEquals(vector.readAs().endsWith("no"), text.contains(", \"no\""), text);
        assertFalse(text.contains("unknown tagged field") || text.contains("Available"), text);
        assertFalse(ByteGrid.of(tree).toText().isEmpty());
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatDoesNotKnowTheMarkCannotReadASuccess(ReadProfile profile) {
        for (Vector vector : failures()) {
            ByteReader in = ByteReader.of(vector.frame(), profile, ReadLimits.DEFAULT);
            ResponseHeader.CODEC.read(in.skip(Integer.BYTES), vector.version());
            MessageCodec<?> codec = REGISTRY.response(vector.apiKey());

            if (vector.apiKey() == 1870) {
                assertEquals(new LevelResponse(KafkaError.POLICY_VIOLATION, 0), codec.read(in, vector.version()));
            } else {
                assertThrows(MalformedMessageException.class, () -> codec.read(in, vector.version()));
            }
        }
    }

    @Test
    void theShortestSuccessIsThatOfOneVersion() {
        Frames frames = new Frames(REGISTRY);

        assertEquals(
                KafkaError.UNKNOWN_SERVER_ERROR,
                failure(frames, create(1873, 0, null), 1873, 0).error());
        assertEquals(
                KafkaError.POLICY_VIOLATION,
                failure(frames, create(1873, 1, null), 1873, 1).error());
    }

    @Test
    void theCodeOfAReplacedBodyIsTheCalls() {
        // The body has INVALID_REQUEST, which is 42.
        ByteBuffer frame = bytes("00000014 00000007 01 c3ae01 04 002c6e6f 002a 00000000 00");
        CallFailedException failure = failure(new Frames(REGISTRY), frame, 1870, 1);

        assertEquals(KafkaError.INVALID_REQUEST, failure.error());
        assertEquals(Optional.empty(), failure.errorMessage());
    }

    @Test
    void aTruncatedSuccessIsNoFailure() {
        ByteBuffer start = bytes("0000000c 00000007 002c");

        assertEquals(Optional.empty(), FailureFrame.read(REGISTRY.response(1871).schema(), 0, start));
        assertFalse(EXPLAINER.response(start, 1871, 0).isSound());
    }

    @Test
    void aLongMessageIsCut() {
        CallFailedException failure = failure(new Frames(REGISTRY), create(1871, 1, "é".repeat(10_001)), 1871, 1);

        assertEquals(Optional.of("é".repeat(10_000)), failure.errorMessage());
    }
}
