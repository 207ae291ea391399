package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.message.ApiMessageType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that need no bytes: apis, schema, versions and smallest. */
class ListingTest {

    @Test
    void apisAlignsItsColumns() {
        List<String> lines = Run.of("apis").expect(0).out().lines().toList();

        assertEquals("KEY  NAME                                   VERSIONS  FLEXIBLE  LISTENERS", lines.get(0));
        assertEquals(" 25  AddOffsetsToTxn                        0-4       3+        broker", lines.get(26));
        assertTrue(lines.contains(
                "  7  ControlledShutdown                     -         -                            retired"));
        assertEquals(1 + 95, lines.size());
    }

    @Test
    void apisHasTheVersionsOfKafka() {
        JsonNode json = Run.of("apis", "--json").expect(0).json();

        for (ApiMessageType api : ApiMessageType.values()) {
            JsonNode ours = StreamSupport.stream(json.spliterator(), false)
                    .filter(each -> each.get("key").intValue() == api.apiKey())
                    .findFirst()
                    .orElseThrow();
            String versions = api.lowestSupportedVersion() + "-" + api.highestSupportedVersion(true);
            String name = api.apiKey() + " " + api.name;
            boolean retired = api.lowestSupportedVersion() > api.highestSupportedVersion(true);
            assertEquals(retired, ours.get("retired").booleanValue(), name);
            if (!retired && api.lowestSupportedVersion() < api.highestSupportedVersion(true)) {
                assertEquals(versions, ours.get("versions").textValue(), name);
            }
            List<String> listeners = api.listeners().stream()
                    .map(each -> each.name().toLowerCase(Locale.ROOT))
                    .toList();
            List<String> ourListeners = StreamSupport.stream(
                            ours.get("listeners").spliterator(), false)
                    .map(JsonNode::textValue)
                    .toList();
            assertTrue(retired || ourListeners.containsAll(listeners), () -> name + listeners + ourListeners);
        }
    }

    /** The schemas in Kafka 3.6 say so. */
    @Test
    void apisOfAnOlderRelease() {
        List<String> lines =
                Run.of("apis", "--kafka", "3.6.2").expect(0).out().lines().toList();

        assertEquals("KEY  NAME                          VERSIONS  LISTENERS", lines.get(0));
        assertEquals("  1  Fetch                         0-15      broker controller zkBroker", lines.get(2));
        assertEquals(
                "  8  OffsetCommit                  0-9       broker zkBroker             v9 unstable", lines.get(9));
        assertEquals(1 + 69, lines.size());
        assertEquals(
                lines,
                Run.of("apis", "--kafka", "kafka_2.13-3.6.2").out().lines().toList());
        JsonNode heartbeat = Run.of("apis", "--kafka", "v3.6", "--json").json().get(68);
        assertEquals("ConsumerGroupHeartbeat", heartbeat.get("name").textValue());
        assertEquals("none", heartbeat.get("stable").textValue());
        assertTrue(Run.of("apis", "--kafka", "3.60")
                .expect(2)
                .err()
                .startsWith("wirecord: unknown Kafka release 3.60; known releases are 0.10.2, "));
    }

    @Test
    void schemaFindsNamesInAnyCaseAndByKey() {
        String byName = Run.of("schema", "addoffsetstotxn").expect(0).out();

        assertEquals(byName, Run.of("schema", "25").expect(0).out());
        assertTrue(
                byName.startsWith("{\n  \"apiKey\": 25,\n  \"type\": \"request\",\n  \"listeners\": [\"broker\"],"),
                byName);
        String response = Run.of("schema", "AddOffsetsToTxnResponse").expect(0).out();
        assertTrue(byName.endsWith("\n\n" + response), byName);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ADD_OFFSETS_TO_TXN",
                "add-offsets-to-txn",
                "Add Offsets To Txn",
                " 25 ",
                "AddOffsetsToTxn\u00a0",
                // As kafka-broker-api-versions prints it, and as it stands in Java and JSON.
                "AddOffsetsToTxn(25):",
                "ApiKeys.ADD_OFFSETS_TO_TXN",
                "\"AddOffsetsToTxn\","
            })
    void schemaFindsNamesAsPeopleTypeThem(String name) {
        assertEquals(
                Run.of("schema", "AddOffsetsToTxn").out(),
                Run.of("schema", name).expect(0).out());
    }

    @Test
    void schemaFindsMessagesAsPeopleTypeThem() {
        String request = Run.of("schema", "HeartbeatRequest").expect(0).out();

        assertEquals(request, Run.of("schema", "HEARTBEAT_REQUEST").expect(0).out());
        assertEquals(request, Run.of("schema", "Heartbeat Request").expect(0).out());
        assertEquals(
                request,
                Run.of("schema", "org.apache.kafka.common.message.HeartbeatRequestData")
                        .expect(0)
                        .out());
        assertEquals(
                request, Run.of("schema", "HeartbeatRequest.json").expect(0).out());
    }

    @Test
    void schemaAsJsonHasNoComments() {
        JsonNode json = Run.of("schema", "AddOffsetsToTxn", "--json").expect(0).json();

        assertEquals("AddOffsetsToTxnRequest", json.get(0).get("name").textValue());
        assertEquals("GroupId", json.get(0).get("fields").get(3).get("name").textValue());
        assertEquals("0-4", json.get(1).get("validVersions").textValue());
    }

    @Test
    void schemasOfAllMessagesAreJson() {
        JsonNode apis = Run.of("apis", "--json").json();
        for (JsonNode api : apis) {
            if (!api.get("retired").booleanValue()) {
                JsonNode json = Run.of("schema", api.get("name").textValue(), "--json")
                        .expect(0)
                        .json();
                assertEquals(2, json.size());
            }
        }
    }

    @Test
    void namesThatAreNoneAreAnsweredWithNearOnes() {
        Run run = Run.of("schema", "Metdata").expect(2);

        assertEquals("", run.out());
        assertEquals("wirecord: unknown API or message Metdata; did you mean Metadata?\n", run.err());
        assertEquals(
                "wirecord: unknown API key 999; wirecord apis lists them\n",
                Run.of("versions", "999").expect(2).err());
        assertEquals(
                "wirecord: ControlledShutdownRequest is retired and has no versions any more: This request was removed"
                        + " in Apache Kafka 4.0\n",
                Run.of("smallest", "ControlledShutdown").expect(2).err());
    }

    @Test
    void versionsShowsWhatEachChanged() {
        String out = Run.of("versions", "MetadataRequest").expect(0).out();
        List<String> lines = out.lines().filter(line -> !line.contains("# ")).toList();

        assertEquals("MetadataRequest, versions 0-13, flexible 9+", lines.get(0));
        int fourth = lines.indexOf("  v4  since 0.11");
        assertEquals("      added         allowAutoTopicCreation: bool, default true", lines.get(fourth + 1));
        int eleventh = lines.indexOf("  v11  since 2.8");
        assertEquals("      removed       includeClusterAuthorizedOperations", lines.get(eleventh + 1));
        assertTrue(lines.contains("  v2  before 0.11, the same bytes"), out);
    }

    @Test
    void versionsAsJson() {
        JsonNode json = Run.of("versions", "Metadata", "--json").expect(0).json();

        assertEquals("MetadataResponse", json.get(1).get("message").textValue());
        JsonNode ninth = json.get(0).get("history").get(9);
        assertEquals(9, ninth.get("version").intValue());
        assertEquals("flexible", ninth.get("changes").get(0).get("kind").textValue());
        assertEquals("since 2.4", ninth.get("kafka").textValue());
    }

    @Test
    void smallestIsTheTreeOfTheSeed() {
        List<String> lines = Run.of("smallest", "AddOffsetsToTxn", "--version", "4")
                .expect(0)
                .out()
                .lines()
                .toList();

        assertEquals("AddOffsetsToTxnRequest v4, request header v2, 28 bytes on the wire", lines.get(0));
        assertEquals("0000 00 00 00 18 00 19 00 04 00 00 00 00 00 00 00 01", lines.get(3));
        assertEquals(
                "|   +-- request_api_key      int16            = 25 (AddOffsetsToTxn)   [0x0004, 2B]   selects the"
                        + " API by its key",
                lines.get(10));
        assertEquals(21, lines.size());
    }

    @Test
    void smallestTakesTheLatestVersionAndAnyMessage() {
        assertTrue(Run.of("smallest", "25", "--response").expect(0).out().startsWith("AddOffsetsToTxnResponse v4, "));
        assertTrue(Run.of("smallest", "ConsumerProtocolSubscription")
                .expect(0)
                .out()
                .startsWith("ConsumerProtocolSubscription v3"));
        assertEquals(
                "wirecord: HeartbeatRequest has versions 0-4, not 5\n",
                Run.of("smallest", "Heartbeat", "-v", "5").expect(2).err());
    }

    @Test
    void everyCommandTeachesByExample() {
        for (String name : List.of("site", "serve")) {
            String help = Run.of(name, "--help").expect(0).out();
            assertTrue(help.contains("\nExamples:\n  wirecord " + name), help);
        }
        for (String name : List.of("apis", "error", "schema", "versions", "smallest", "explain", "decode", "encode")) {
            String help = Run.of(name, "--help").expect(0).out();
            assertTrue(help.contains("\nExamples:\n  wirecord " + name), help);
            assertTrue(help.contains("\nExit codes:\n  0 "), help);
        }
    }

    @Test
    void optionsThatAreNoneAreAnsweredShortly() {
        Run run = Run.of("apis", "--jsn").expect(2);

        assertEquals(
                "wirecord: Unknown option: '--jsn'\nPossible solutions: --json\nTry 'wirecord apis --help'.\n",
                run.err());
    }

    @Test
    void namesTheArgumentThatNoCommandTakes() {
        assertTrue(Run.of("exlpain", "00").expect(2).err().startsWith("wirecord: unknown command exlpain\n"));
        assertTrue(Run.of("42")
                .expect(2)
                .err()
                .startsWith("wirecord: unknown command 42; \"wirecord error 42\" explains the error\n"));
        assertTrue(Run.of("apis", "Fetch").expect(2).err().startsWith("wirecord: unexpected argument Fetch\n"));
    }

    @Test
    void theNameAloneShowsTheHelp() {
        Run help = Run.of("--help").expect(0);

        assertEquals(new Run(2, "", help.out()), Run.of());
        assertEquals(help, Run.of("help"));
        assertEquals(Run.of("send", "--help").expect(0), Run.of("help", "send"));
    }
}
