package dev.wirecord.explorer.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.explorer.site.paging.Pager;
import dev.wirecord.explorer.site.paging.Selection;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.oracle.bridge.RecordMessage;
import dev.wirecord.oracle.draw.RandomValues;
import dev.wirecord.support.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The frames in hex are written by hand from Kafka's protocol guide. */
class MalformedResponseTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();
    private static final String HEARTBEAT_SUBJECT = "The response to Heartbeat v0 (correlation id 7) ";
    private static final String API_VERSIONS = "00000013 0012 0003 01020304 0003617070 00 0261 0262 00";

    @ParameterizedTest
    @ValueSource(strings = {"00000006 00000007 00", "00000005 00000007 00", "00000006 01020304 00", "00000007 0000"})
    void withoutItsRequestTheHintNamesTheOptionOrTheFormField(String response) {
        List<String> advice = explain(response).get(0).advice();
        GivenBytes given = GivenBytes.raw(HexFormat.of().parseHex(response.replace(" ", "")));
        List<String> notes = FoundMessages.in(given, MessageChoice.AUTOMATIC, REGISTRY, Selection.of(Pager.OVERVIEW, 1))
                .notes();

        assertEquals(
                "If this is a response, specify it with --response --api NAME --version N.",
                advice.get(advice.size() - 1));
        assertEquals(
                "If this is a response, select it under Message, and specify its Version.",
                notes.get(notes.size() - 1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "00000005 00000007 00      | is too short: it ends before the end of errorCode.",
                "00000004 00000007         | is too short: it ends before the end of errorCode.",
                "00000007 00000007 0000 00 | is too long: it has 1 byte after its last field.",
                "00000005 00000007 0000    | has the size prefix 5, but it must be 6: the prefix is too small.",
                "00000000 00000007 0000    | has the size prefix 0, but it must be 6: the prefix is too small.",
                "00000002 00000007 0000    | has the size prefix 2, but it must be 6: the prefix is too small, and may not count the correlation id.",
                "00000009 00000007 0000    | has the size prefix 9, but it must be 6: the prefix is too large.",
                "0000000a 00000007 0000    | has the size prefix 10, but it must be 6: the prefix must not count its own four bytes.",
                "06000000 00000007 0000    | has the size prefix 100663296, but it must be 6: the prefix is little-endian instead of big-endian.",
                "00000007 0000             | has no size prefix. It is shown with the prefix, which would be 6."
            })
    void namesTheFaultAndContinuesWithTheNextPair(String response, String fault) {
        for (String more : List.of("", heartbeat(7) + "00000006 00000007 0000")) {
            List<Recognition> found = explain(heartbeat(7) + response + more);

            assertEquals("HeartbeatResponse v0", title(found.get(1)));
            assertEquals(List.of(HEARTBEAT_SUBJECT + fault), found.get(1).advice());
            assertEquals(1, found.get(1).tree().failures().size());
            assertEquals(more.isEmpty() ? List.of(true, false) : List.of(true, false, true, true), validity(found));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0000000a", "06000000", ""})
    void readsPipelinedResponsesWithTheSameWrongPrefix(String prefix) {
        List<Recognition> found =
                explain(heartbeat(1) + heartbeat(2) + prefix + "00000001 0000" + prefix + "00000002 001b");

        assertEquals(List.of(true, true, false, false), validity(found));
        assertTrue(
                found.get(3).advice().get(0).contains("(correlation id 2) has"),
                found.get(3).advice()::toString);
    }

    @Test
    void reportsATruncatedFrame() {
        assertEquals(
                List.of(HEARTBEAT_SUBJECT + "is truncated: its size prefix is 6, but the input has 5 bytes after it."),
                explain(heartbeat(7) + "00000006 00000007 00").get(1).advice());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "00000012 01020304 0000 02 0003 0000 0009 00000000 00 | A tag section seems to be missing: the frame is valid with a 00 byte inserted at 0x0011 (apiKeys[0].taggedFields) or 0x0016 (taggedFields).",
                "00000018 01020304 0000 03 0003 0001 0009 0012 0001 0003 00000007 00 | Tag sections seem to be missing: the frame is valid with a 00 byte inserted for every apiKeys[].taggedFields.",
                "00000017 01020304 0000 03 0003 0001 0009 0012 0001 0003 00000007 | Tag sections seem to be missing: the frame is valid with a 00 byte at the end of every struct.",
                "00000014 01020304 00 0000 02 0003 0000 0009 00 00000000 00 | Its header has a tag section, but an ApiVersions response must use header v0 in every version.",
                "00000014 01020304 0000 00000001 0003 0000 0009 00000000 | It is valid as v1, v2, but a response must have the version of its request."
            })
    void namesTheCause(String response, String cause) {
        Recognition found = explain(API_VERSIONS + response).get(1);

        assertEquals("ApiVersionsResponse v3", title(found));
        assertEquals(cause, found.advice().get(found.advice().size() - 1));
    }

    @Test
    void namesAMissingTagSectionOfTheHeader() {
        String request = "00000017 000c 0004 0000002a 0002 6d65 00 02 67 00000001 02 6d 00 00";

        assertEquals(
                "A tag section seems to be missing: the frame is valid with a 00 byte inserted at 0x0008 (response header v1).",
                explain(request + "0000000b 0000002a 01020304 001b 00")
                        .get(1)
                        .advice()
                        .get(1));
    }

    @Test
    void remarksOnAWrongCorrelationId() {
        List<Recognition> found = explain(heartbeat(7) + "00000006 00000008 0000" + "00000006 00000007 0000");

        assertEquals("HeartbeatResponse v0", title(found.get(1)));
        assertEquals(
                List.of(HEARTBEAT_SUBJECT + "seems to have the wrong correlation id 8: the frame fits that request, and"
                        + " no pending request has this id."),
                found.get(1).advice());
        assertEquals(List.of(true, false, true), validity(found));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 7})
    void keepsAProduceRequestThatStartsLikeAResponse(int id) {
        String body = (id == 0 ? "" : "ffff") + "0001 00001388 00000001 000174 00000000";
        for (String client : List.of("0003617070", "000178", "ffff")) {
            String produce = framed("0000 %04x 00000063".formatted(id) + client + body);
            List<Recognition> found = explain(heartbeat(id) + produce + "00000006 %08x 0000".formatted(id));

            assertEquals(
                    List.of("HeartbeatRequest v0", "ProduceRequest v" + id, "HeartbeatResponse v0"), titles(found));
            assertEquals(List.of(true, true, true), validity(found));
        }
    }

    @Test
    void keepsAMalformedRequestOfTheSameClient() {
        String produce = framed("0000 0007 00000008 0003617070 ffff 0001");

        assertEquals("ProduceRequest v7", title(explain(heartbeat(7) + produce).get(1)));
    }

    @Test
    void matchesResponsesOutOfOrder() {
        String versions = "0000000c 01020304 0000 01 00000000 00";
        List<Recognition> found = explain(heartbeat(7) + API_VERSIONS + versions + "00000005 00000007 00");

        assertEquals(
                List.of("ApiVersionsResponse v3", "HeartbeatResponse v0"),
                titles(found).subList(2, 4));
        assertEquals(List.of(true, true, true, false), validity(found));
    }

    @Test
    void matchesAReusedCorrelationIdWithTheRequestThatTheResponseFits() {
        String versions = "00000013 01020304 0000 02 0003 0000 0009 00 00000000 00";
        List<Recognition> found = explain(heartbeat(0x01020304) + API_VERSIONS + versions);

        assertEquals("ApiVersionsResponse v3", title(found.get(2)));
        assertEquals(List.of(true, true, true), validity(found));
    }

    @Test
    void expectsNoResponseToProduceWithoutAcks() {
        String produce = framed("0000 0007 00000007 0003617070 ffff 0000 00001388 00000000");

        assertEquals(List.of(true, true, true), validity(explain(produce + heartbeat(7) + "00000006 00000007 0000")));
    }

    /** With correlation id 7, the response also starts like a Produce v7 request. */
    @ParameterizedTest
    @CsvSource({
        "0000000c 00000063 00000000 00000000, 99, true",
        "0000000c 00000007 00000000 00000000, 7, true",
        "00000008 00000063 00000000, 99, false",
        "00000010 00000063 00000000 00000000, 99, false",
        "00000063 00000000 00000000, 99, false"
    })
    void aResponseToAcksZeroIsAnUnexpectedProduceResponse(String response, int correlationId, boolean isValid) {
        List<Recognition> found = explain(produceWithAcksZero(correlationId) + response);

        assertEquals(List.of("ProduceRequest v7", "ProduceResponse v7"), titles(found));
        assertEquals(isValid, found.get(1).advice().size() == 1);
        assertEquals(
                "The response to Produce v7 (correlation id " + correlationId
                        + ") is unexpected: the request has acks=0, so the server must not respond.",
                found.get(1).advice().get(0));
    }

    @Test
    void aProduceRequestIsNotAResponseToAcksZero() {
        List<Recognition> found = explain(produceWithAcksZero(7) + produceWithAcksZero(8));

        assertEquals(List.of("ProduceRequest v7", "ProduceRequest v7"), titles(found));
    }

    private static String produceWithAcksZero(int correlationId) {
        return framed("0000 0007 %08x 0003617070 ffff 0000 00001388 00000000".formatted(correlationId));
    }

    @Test
    @Tag("slow")
    void everyDamagedResponseKeepsItsTitle() {
        int versions = 0;
        for (Api api : REGISTRY.apis()) {
            if (api.response().filter(entry -> !entry.versions().isNone()).isEmpty()) {
                continue;
            }
            MessageCodec<?> codec = REGISTRY.response(api.apiKey());
            for (int version = codec.versions().lowest();
                    version <= codec.versions().highest();
                    version++) {
                for (int seed = 0; seed < Seeds.count(4); seed++) {
                    checkDamages(codec, version, new Random(seed * 1_000_000L + api.apiKey() * 100L + version));
                }
                versions++;
            }
        }
        assertTrue(versions > 300, versions + " versions");
    }

    private static void checkDamages(MessageCodec<?> codec, int version, Random random) {
        int apiKey = codec.schema().apiKey();
        int id = new int[] {0, 3, 7, 0x00120000, random.nextInt()}[random.nextInt(5)];
        byte[] smallest = SmallestMessage.request(REGISTRY, apiKey, version);
        MessageNode requestBody = new Explainer(REGISTRY)
                .request(ByteBuffer.wrap(smallest))
                .body()
                .orElseThrow();
        requestBody.child("Acks").ifPresent(acks -> smallest[acks.offset() + 1] = 1);
        byte[] body = Arrays.copyOfRange(smallest, requestBody.offset(), smallest.length);
        String request = hex(FrameBytes.of(REGISTRY.request(apiKey).schema(), version, id, "app", body));
        byte[] values = RecordMessage.of(codec).encode(new RandomValues(codec.schema()).draw(random, version), version);
        byte[] response = FrameBytes.of(codec.schema(), version, id, "", values);
        String payload = hex(response).substring(8);

        List<String> damaged = new ArrayList<>();
        damaged.add(framed(payload.substring(0, 8 + 2 * random.nextInt(response.length - 8))));
        damaged.add(framed(payload + "00".repeat(1 + random.nextInt(20))));
        damaged.add("%08x".formatted(response.length) + payload);
        damaged.add("%08x".formatted(Integer.reverseBytes(response.length - 4)) + payload);
        damaged.add("%08x".formatted(random.nextInt(response.length - 4)) + payload);
        damaged.add(payload);
        List<MessageNode> sections = new Explainer(REGISTRY)
                .response(ByteBuffer.wrap(response), apiKey, version)
                .root()
                .walk()
                .filter(node -> node.kind() == NodeKind.TAG_SECTION)
                .toList();
        if (!sections.isEmpty()) {
            MessageNode section = sections.get(random.nextInt(sections.size()));
            damaged.add(
                    framed(payload.substring(0, 2 * section.offset() - 8) + payload.substring(2 * section.end() - 8)));
        }
        for (String frame : damaged) {
            List<Recognition> found = explain(request + frame + request + hex(response));
            String name = codec.schema().name();
            String input = name + " v" + version + ": " + request + " " + frame;

            assertEquals(4, found.size(), input);
            assertEquals(name, found.get(1).tree().root().name(), input);
            // Removing bytes can leave another valid response, for ApiVersions also in version 0.
            if (!found.get(1).isSound()) {
                assertEquals(version, found.get(1).tree().version(), input);
                assertFalse(found.get(1).advice().isEmpty(), input);
            }
            assertEquals(name + " v" + version, title(found.get(3)), input);
            assertTrue(found.get(3).isSound(), input);
        }
    }

    private static String heartbeat(int correlationId) {
        return "00000017 000c 0000 %08x 0003617070 000167 00000001 00016d".formatted(correlationId);
    }

    private static String framed(String payload) {
        return "%08x".formatted(payload.replace(" ", "").length() / 2) + payload;
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    private static List<Recognition> explain(String hex) {
        List<Recognition> found = new ArrayList<>();
        GivenBytes given = GivenBytes.raw(HexFormat.of().parseHex(hex.replace(" ", "")));
        new MessageSequence(REGISTRY, (registry, size) -> new Explainer(registry), given).forEachRemaining(found::add);
        return found;
    }

    private static String title(Recognition found) {
        return found.tree().root().name() + " v" + found.tree().version();
    }

    private static List<String> titles(List<Recognition> found) {
        return found.stream().map(MalformedResponseTest::title).toList();
    }

    private static List<Boolean> validity(List<Recognition> found) {
        return found.stream().map(each -> each.isSound() && !each.isGuess()).toList();
    }
}
