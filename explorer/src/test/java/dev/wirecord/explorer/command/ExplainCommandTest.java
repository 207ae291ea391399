package dev.wirecord.explorer.command;

import static dev.wirecord.support.Shell.quote;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ExplainCommandTest {

    /**
     * A heartbeat of a client at 10.0.0.1 and its answer, as raw packets of IPv4 in a file of libpcap, laid out by hand from
     * pcap-savefile(5), RFC 791 and RFC 9293.
     */
    private static final String CAPTURE =
            "d4c3b2a1020004000000000000000000ffff00006500000000f1536590d0030044000000440000004500004400004000"
                    + "400600000a0000010a000002c350238400000064000000005010ffff0000000000000018000c00000000000100047465"
                    + "73740001670000000100016d00f153656cd6030032000000320000004500003200004000400600000a0000020a000001"
                    + "2384c350000001f4000000005010ffff000000000000000600000001001b";

    /** A Heartbeat v4 that kafka-clients has written, with correlation id 7 and client id "me". */
    private static final byte[] HEARTBEAT = heartbeat();

    private static byte[] heartbeat() {
        AbstractRequest request = new HeartbeatRequest.Builder(new HeartbeatRequestData()
                        .setGroupId("group")
                        .setGenerationId(3)
                        .setMemberId("member"))
                .build((short) 4);
        return framed(request.serializeWithHeader(new RequestHeader(ApiKeys.HEARTBEAT, (short) 4, "me", 7)));
    }

    private static byte[] framed(ByteBuffer body) {
        return ByteBuffer.allocate(4 + body.remaining())
                .putInt(body.remaining())
                .put(body)
                .array();
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    @Test
    void showsFactsBytesAndTree() {
        Run run = Run.of("explain", hex(HEARTBEAT)).expect(0);
        List<String> lines = run.out().lines().toList();

        assertEquals("Read as a request frame, from hex.", lines.get(0));
        assertEquals("HeartbeatRequest v4, request header v2, 36 bytes on the wire", lines.get(2));
        assertEquals("0000 00 00 00 20 00 0c 00 04 00 00 00 07 00 02 6d 65", lines.get(5));
        assertTrue(run.out().contains("= \"group\" (compact, len+1=6)"), run.out());
        assertTrue(
                lines.stream().anyMatch(line -> line.matches("\\|.*correlation_id.* = 7 +\\[0x0008, 4B].*")),
                run.out());
    }

    @Test
    void readsFilesAndStandardInputAsBytesOrHex(@TempDir Path folder) throws IOException {
        Path binary = Files.write(folder.resolve("request.bin"), HEARTBEAT);
        Path text = Files.writeString(folder.resolve("request.hex"), hex(HEARTBEAT) + "\n");
        String explained = Run.of("explain", hex(HEARTBEAT)).out();
        String itself = explained.replace(", from hex.", ".");

        assertEquals(
                itself, Run.of("explain", "-f", binary.toString()).expect(0).out());
        assertEquals(itself, Run.of("explain", binary.toString()).expect(0).out());
        assertEquals(
                explained, Run.of("explain", "-f", text.toString()).expect(0).out());
        assertEquals(itself, Run.withInput(HEARTBEAT, "explain").expect(0).out());
        assertEquals(
                explained, Run.withInput(hex(HEARTBEAT), "explain").expect(0).out());
    }

    /** As a shell makes them of {@code <(cat FILE)}. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "pipes have no names in its folders")
    void readsPipesWithNames(@TempDir Path folder) throws Exception {
        Path pipe = folder.resolve("pipe");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        new ProcessBuilder("sh", "-c", "printf '" + hex(HEARTBEAT) + "' > " + quote(pipe)).start();

        assertEquals(Run.of("explain", hex(HEARTBEAT)).expect(0), Run.of("explain", "-f", pipe.toString()));
    }

    /** What is hex is no name, whatever files there are. */
    @Test
    void tellsFilesFromHex() {
        Run missing = Run.of("explain", "requst.bin").expect(1);
        assertTrue(missing.err().startsWith("wirecord: there is no file requst.bin"), missing.err());
        assertTrue(Run.of("explain", "./cafe").expect(1).err().startsWith("wirecord: there is no file ./cafe"));
        assertEquals(
                "wirecord: Line 1, column 8: \"g\" is not a hex digit, and the preceding byte has only one digit.\n",
                Run.of("explain", "00.00.0g").expect(1).err());
        // The tests run in the folder of the module, which has one named src.
        assertTrue(Run.of("explain", "src").expect(1).err().startsWith("wirecord: src contains no log segments"));
        assertEquals(
                "wirecord: Line 1, column 2: \"l\" is not a hex digit, and the preceding byte has only one digit.\n",
                Run.of("explain", "AlterConfigs").expect(1).err());
    }

    @Test
    void explainsResponsesAndBodies() {
        // size 6, correlation id 7, error code 0
        Run response = Run.of("explain", "--response", "--api", "heartbeat", "-v", "0", "00000006", "00000007", "0000");
        assertTrue(
                response.expect(0).out().startsWith("Read as a response frame of Heartbeat v0, from hex.\n"),
                response.out());
        // int16 length 1 "g", generation 1, int16 length 1 "m"
        Run body = Run.of("explain", "--body", "--api", "12", "--version", "0", "000167 00000001 00016d");
        assertTrue(body.expect(0).out().startsWith("Read as the body of HeartbeatRequest v0, from hex.\n"), body.out());
        // throttle time 0, error code 25
        Run responseBody = Run.of("explain", "-rb", "-a", "Heartbeat", "-v", "1", "00000000 0019");
        assertTrue(responseBody.expect(0).out().contains("HeartbeatResponse v1"), responseBody.out());
        // no assigned partitions, null user data
        Run data = Run.of("explain", "-b", "-a", "consumerprotocolassignment", "-v", "0", "00000000 ffffffff");
        assertTrue(data.expect(0).out().contains("ConsumerProtocolAssignment v0"), data.out());
    }

    @Test
    void explainsWrongBytesAllTheSame() {
        byte[] cut = Arrays.copyOf(HEARTBEAT, 25);
        Run run = Run.of("explain", hex(cut)).expect(1);

        assertTrue(run.out().contains("The frame size is 32, but only 21 bytes follow"), run.out());
        assertTrue(
                run.out().contains("Invalid bytes: generationId, byte 0x0017: expected an int32 (2 bytes left)."),
                run.out());
        assertTrue(run.out().contains("= \"group\" (compact, len+1=6)"), run.out());
        assertEquals("", run.err());
    }

    @Test
    void aDamagedBatchIsWrongInASoundMessage() {
        byte[] produce = SmallestMessage.request(CodecRegistry.load(), 0, 9);
        // Behind the checksum of the batch, which is 61 bytes long and has three bytes of tag sections behind it.
        produce[produce.length - 3 - 20] ^= 1;
        Run run = Run.of("explain", hex(produce)).expect(1);

        assertTrue(run.out().contains("Invalid bytes: topicData[0].partitionData[0].records"), run.out());
        assertFalse(Run.of("explain", "--json", hex(produce))
                .expect(1)
                .json()
                .at("/messages/0/sound")
                .booleanValue());
    }

    @Test
    void explainsFrameAfterFrame() {
        Run run = Run.of("explain", hex(HEARTBEAT), hex(HEARTBEAT)).expect(0);

        assertEquals(2, run.out().split("Read as a request frame", -1).length - 1);
    }

    /** Each explanation with a copy of all that follows would take 7 GB. */
    @Test
    @Tag("slow")
    void keepsTheBytesOfManyFramesOnce(@TempDir Path folder) throws IOException {
        int count = 20_000;
        ByteBuffer frames = ByteBuffer.allocate(count * HEARTBEAT.length);
        while (frames.hasRemaining()) {
            frames.put(HEARTBEAT);
        }
        Path file = Files.write(folder.resolve("frames"), frames.array());

        Run run = Run.of("explain", "-f", file.toString()).expect(0);

        assertEquals(count, run.out().split("Read as a request frame", -1).length - 1);
    }

    @Test
    void addsASizePrefixThatIsMissing() {
        Run run = Run.of("explain", hex(HEARTBEAT).substring(8)).expect(0);

        assertTrue(run.out().startsWith("Read as a request without its size prefix, from hex.\n"), run.out());
        assertTrue(run.out().contains("HeartbeatRequest v4, request header v2, 36 bytes on the wire"), run.out());
    }

    @Test
    void asksForTheApiOfAResponse() {
        // size 12, correlation id 7, no tagged fields, throttle time 0, error code 1, no tagged fields
        Run run = Run.of("explain", "0000000c 00000007 00 00000000 0001 00").expect(1);

        assertTrue(run.out().contains("The bytes are a valid response for "), run.out());
        assertTrue(run.out().contains("Heartbeat v4"), run.out());
    }

    /** The answer to Metadata v12 that kafka-clients writes: the names in it fit no other API. */
    @Test
    void findsTheApiOfAResponse() {
        MetadataResponseData data = new MetadataResponseData()
                .setClusterId("cluster")
                .setControllerId(1)
                .setBrokers(new MetadataResponseData.MetadataResponseBrokerCollection(
                        List.of(new MetadataResponseData.MetadataResponseBroker()
                                        .setNodeId(1)
                                        .setHost("broker")
                                        .setPort(9092))
                                .iterator()));
        byte[] response = framed(
                RequestUtils.serialize(new ResponseHeaderData().setCorrelationId(7), (short) 1, data, (short) 12));

        String out = Run.of("explain", hex(response)).expect(0).out();

        assertTrue(out.startsWith("Read as a response frame of Metadata v12, from hex.\n"), out);
    }

    @Test
    void pairsResponsesWithTheirRequests() {
        // size 12, correlation id 7, no tagged fields, throttle time 0, error code 25, no tagged fields
        String response = "0000000c 00000007 00 00000000 0019 00";

        String out = Run.of("explain", hex(HEARTBEAT), response).expect(0).out();

        assertTrue(out.contains("\nRead as a response frame of Heartbeat v4.\n"), out);
        assertTrue(out.contains("UNKNOWN_MEMBER_ID"), out);
    }

    /** Two packets as tcpdump -x shows them: the second half of a heartbeat, and a whole one. */
    @Test
    void findsTheFirstWholeMessageOfPackets() {
        Run run = Run.withInput("""
            16:02:11.250000 IP 10.0.0.1.50000 > 10.0.0.2.9092: Flags [P.], seq 38:55, ack 11, win 65535, length 17
            \t0x0000:  4500 0039 0000 4000 4006 26bd 0a00 0001
            \t0x0010:  0a00 0002 c350 2384 0000 008a 0000 01fe
            \t0x0020:  5018 ffff 0000 0000 0002 0002 6d65 0002
            \t0x0030:  6700 0000 0302 6d00 00
            16:02:12.250000 IP 10.0.0.1.50000 > 10.0.0.2.9092: Flags [P.], seq 55:83, ack 11, win 65535, length 28
            \t0x0000:  4500 0044 0000 4000 4006 26b2 0a00 0001
            \t0x0010:  0a00 0002 c350 2384 0000 009b 0000 01f4
            \t0x0020:  5018 ffff 0000 0000 0000 0018 000c 0000
            \t0x0030:  0000 0001 0004 7465 7374 0001 6700 0000
            \t0x0040:  0100 016d
            """, "explain").expect(1);

        assertTrue(
                run.out().startsWith("Read as the end of a message, from 2 packets in a dump of tcpdump."), run.out());
        assertTrue(run.out().contains("HeartbeatRequest v0, request header v1, 28 bytes on the wire"), run.out());
    }

    /** A Produce v2 of kafka-clients 0.10, which Kafka 4 no longer has: acks 1, 30 s, and a topic that is not there any more. */
    @Test
    void recognizesAnOlderRequestThatWasCutOff() {
        String out = Run.of("explain", "00000100 0000 0002 00000001 0002 6d65 0001 00007530 00000001")
                .expect(1)
                .out();

        assertTrue(out.contains("ProduceRequest v2"), out);
        assertTrue(out.contains("the schema is that of Kafka 3.9"), out);
    }

    @Test
    void tellsWhatIsNoKafka() {
        Run tls = Run.of("explain", "16 03 01 02 00 01 00 01 fc 03 03").expect(1);
        assertTrue(tls.out().startsWith("Read as a TLS ClientHello, from hex.\n"), tls.out());
        Run http =
                Run.withInput("GET / HTTP/1.1\r\nHost: broker\r\n", "explain").expect(1);
        assertTrue(http.out().startsWith("Read as HTTP.\n"), http.out());
        Run text = Run.withInput("hello, broker", "explain").expect(1);
        assertTrue(text.out().startsWith("Read as plain text.\n"), text.out());
        Run nothing = Run.of("explain").expect(1);
        assertTrue(nothing.out().startsWith("Read as nothing.\n"), nothing.out());
    }

    @Test
    void writesTheTreeAsJson() {
        JsonNode json = Run.of("explain", "--json", hex(HEARTBEAT))
                .expect(0)
                .json()
                .get("messages")
                .get(0);

        assertEquals("a request frame", json.get("takenFor").textValue());
        assertTrue(json.get("sound").booleanValue());
        JsonNode body = json.get("tree").get("children").get(2);
        JsonNode group = body.get("children").get(0);
        assertEquals("groupId", group.get("path").textValue());
        assertEquals("group", group.get("value").textValue());
        assertEquals(17, group.get("offset").intValue());
        assertEquals(6, group.get("size").intValue());
        JsonNode wrong = Run.of("explain", "--json", "00000001")
                .expect(1)
                .json()
                .get("messages")
                .get(0);
        assertFalse(wrong.get("sound").booleanValue());
        assertEquals(4, wrong.get("failures").get(0).get("offset").intValue());
    }

    @Test
    void writesInColourWhenAsked() {
        String plain = Run.of("explain", hex(HEARTBEAT)).out();
        String colored = Run.of("explain", "--color=always", hex(HEARTBEAT)).out();

        assertFalse(plain.contains("\u001b"), plain);
        assertTrue(colored.contains("\u001b[36mrpc header\u001b[0m"), colored);
        String uncolored = colored.replaceAll("\u001b\\[[0-9;]*m", "");
        // All but the legend.
        assertEquals(plain, uncolored.replaceFirst("frame  rpc header  request body  tagged_fields\n", ""));
    }

    /** A DeleteGroups v0 of so many groups, all named "group". */
    private static byte[] groups(int count) {
        ByteBuffer frame = ByteBuffer.allocate(4 + 10 + 4 + count * 7);
        frame.putInt(frame.capacity() - 4).putShort((short) 42).putShort((short) 0);
        frame.putInt(7).putShort((short) -1).putInt(count);
        while (frame.hasRemaining()) {
            frame.putShort((short) 5).put("group".getBytes(StandardCharsets.US_ASCII));
        }
        return frame.array();
    }

    @Test
    @Tag("slow")
    void showsTheEndsOfLongMessages(@TempDir Path folder) throws IOException {
        String file = Files.write(folder.resolve("long.bin"), groups(100_000)).toString();
        String out = Run.of("explain", "-f", file).expect(0).out();

        assertTrue(out.contains("\n...  699520 more bytes\n"), out);
        assertTrue(out.contains("= 99960 more"), out);
        assertTrue(out.contains("+-- [19] "), out);
        assertTrue(out.contains("+-- [99980] "), out);
        assertTrue(out.lines().count() < 100, out);
        assertEquals(
                100_000,
                Run.of("explain", "--json", "-f", file)
                        .expect(0)
                        .json()
                        .at("/messages/0/tree/children/2/children/0/children")
                        .size());
    }

    @Test
    void showsTheFailingPlaceOfALongMessage(@TempDir Path folder) throws IOException {
        byte[] message = groups(100_000);
        // The length of group 50,000.
        message[18 + 50_000 * 7] = (byte) 0xff;
        Path file = Files.write(folder.resolve("long.bin"), message);
        String out = Run.of("explain", "-f", file.toString()).expect(1).out();

        assertTrue(out.contains("groupsNames[50000], byte 0x5574"), out);
        assertTrue(out.contains("\n55740 "), out);
        assertTrue(out.contains("+-- [50000] "), out);
        assertTrue(out.lines().count() < 100, out);
    }

    @Test
    void showsLongMessagesWholeWhenAsked(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("long.bin"), groups(1_000));
        String out = Run.of("explain", "--all", "-f", file.toString()).expect(0).out();

        assertFalse(out.contains("..."), out);
        assertTrue(out.contains("+-- [500] "), out);
        assertTrue(out.contains("\n1b60 "), out);
    }

    @Test
    void refusesOptionsThatDoNotGoTogether() {
        assertEquals(
                "wirecord: --response requires --api NAME and --version N\nTry 'wirecord explain --help'.\n",
                Run.of("explain", "--response", "00").expect(2).err());
        assertTrue(
                Run.of("explain", "--api", "Heartbeat", "00").expect(2).err().contains("require --response or --body"));
        assertEquals(
                "wirecord: HeartbeatResponse has versions 0-4, not 9\n",
                Run.of("explain", "-r", "-a", "Heartbeat", "-v", "9", "00")
                        .expect(2)
                        .err());
        assertEquals(
                "wirecord: there is no file " + Path.of("/none") + "\n",
                Run.of("explain", "-f", "/none").expect(1).err());
        assertEquals(
                "wirecord: Line 1, column 3: \"x\" is not a hex digit.\n",
                Run.of("explain", "00xy").expect(1).err());
        assertTrue(Run.of("explain", "pom.xml", "-f", "pom.xml").expect(2).err().contains("not both"));
    }

    @Test
    void capturesAreListed(@TempDir Path folder) throws IOException {
        byte[] capture = HexFormat.of().parseHex(CAPTURE);
        Path file = Files.write(folder.resolve("capture.pcap"), capture);

        Run run = Run.of("explain", "-f", file.toString()).expect(0);

        assertTrue(
                run.out()
                        .endsWith(
                                ".250  10.0.0.1:50000 \"test\"  10.0.0.2:9092  Heartbeat v0       28 ->      10 bytes      1.5 ms"
                                        + "  group=g  REBALANCE_IN_PROGRESS\n"),
                run.out());
        assertEquals(run, Run.withInput(capture, "explain").expect(0));
        assertEquals(run, Run.of("explain", file.toString()).expect(0));
        assertEquals(
                "The input contains no Kafka requests.\n",
                Run.withInput(Arrays.copyOf(capture, 24), "explain").expect(1).err());
    }

    @Test
    void theAdviceForABatchInHexListsItsRecords(@TempDir Path directory) throws IOException {
        SimpleRecord record = new SimpleRecord(1000L, "ten lamps".getBytes(StandardCharsets.UTF_8));
        byte[] batch = Utils.toArray(
                MemoryRecords.withRecords(42L, Compression.NONE, record).buffer());
        Path hex =
                Files.writeString(directory.resolve("batch.hex"), HexFormat.of().formatHex(batch));

        String advice = Run.of("explain", "-f", hex.toString()).expect(1).out();
        Path raw = Files.write(
                directory.resolve(
                        Page.matches("save the raw bytes as (\\S+),", advice).get(0)),
                batch);

        Shop.assertContains(Run.of("explain", "-f", raw.toString()).expect(0).out(), "ten lamps");
    }

    @Test
    void theAdviceForAHexdumpSelectsTheColumnsWithItsBytes() {
        SimpleRecord record = new SimpleRecord(1000L, "cafe".getBytes(StandardCharsets.UTF_8));
        byte[] batch = Utils.toArray(
                MemoryRecords.withRecords(42L, Compression.NONE, record).buffer());
        // The output of hexdump -C for that batch.
        String dump = """
                00000000  00 00 00 00 00 00 00 2a  00 00 00 3c ff ff ff ff  |.......*...<....|
                00000010  02 88 47 9e 38 00 00 00  00 00 00 00 00 00 00 00  |..G.8...........|
                00000020  00 03 e8 00 00 00 00 00  00 03 e8 ff ff ff ff ff  |................|
                00000030  ff ff ff ff ff ff ff ff  ff 00 00 00 01 14 00 00  |................|
                00000040  00 01 08 63 61 66 65 00                           |...cafe.|
                00000048
                """;

        String advice = Run.withInput(dump, "explain").expect(1).out();
        int first = Integer.parseInt(Page.matches("cut -c(\\d+)-", advice).get(0));
        int last = Integer.parseInt(
                Page.matches("cut -c\\d+-(\\d+) \\| xxd -r -p", advice).get(0));
        String columns = dump.lines()
                .filter(line -> line.length() >= first)
                .map(line -> line.substring(first - 1, last).replace(" ", ""))
                .collect(Collectors.joining());

        assertEquals(HexFormat.of().formatHex(batch), columns);
    }
}
