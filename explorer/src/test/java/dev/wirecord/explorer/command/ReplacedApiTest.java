package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.net.MockBroker;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests custom messages that have Kafka's API keys, but other field names. */
@Tag("slow")
class ReplacedApiTest {

    private static final String SOURCE = """
            package demo;
            import dev.wirecord.annotation.*;
            import java.util.List;
            public class Apis {
                @KafkaMessage(apiKey = 44, type = MessageType.REQUEST, versions = "0-1", flexible = "1+")
                public record IncrementalAlterConfigsRequest(List<Target> targets, boolean dryRun) {}
                @KafkaStruct public record Target(byte kind, String id, List<Setting> settings) {}
                @KafkaStruct public record Setting(String setting, byte operation, String text) {}

                @KafkaMessage(apiKey = 3, type = MessageType.RESPONSE, versions = "0", flexible = "none")
                @SuppressWarnings("wirecord")
                public record MetadataResponse(List<Node> nodes, int topicCount) {}
                @KafkaStruct public record Node(int id, String hostName, int portNumber) {}

                @KafkaMessage(apiKey = 4, type = MessageType.REQUEST, versions = "0", flexible = "none")
                public record LeaderAndIsrRequest(int revived) {}
                @KafkaMessage(apiKey = 12, type = MessageType.REQUEST, versions = "0", flexible = "none")
                public record PulseRequest(int node) {}
                @KafkaMessage(apiKey = 18, type = MessageType.REQUEST, versions = "0", flexible = "none")
                public record ApiVersionsRequest() {}

                @KafkaMessage(apiKey = 2000, type = MessageType.REQUEST, versions = "0", flexible = "none")
                public record PingRequest(int number) {}
                @KafkaMessage(apiKey = 2000, type = MessageType.RESPONSE, versions = "0", flexible = "none")
                public record PingResponse(int number) {}
            }
            """;

    private static final String CONFIG = "ssl.key.password";
    private static final String PASSWORD = "made-up";

    private static CompiledProject project;

    @TempDir
    private Path directory;

    @BeforeAll
    static void compile(@TempDir Path output) throws IOException {
        project = CompiledProject.compile(output, "Apis", SOURCE);
    }

    private static Run run(String option, String arguments) {
        return Run.withOption(project.option(option), arguments);
    }

    private static void assertMasked(String text) {
        assertContains(text, CONFIG);
        assertFalse(text.contains(PASSWORD), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void oneLineReportsTheReplacedMessages(String option) {
        assertEquals(
                "Your messages replace Kafka's MetadataResponse, LeaderAndIsrRequest, Heartbeat, ApiVersionsRequest and 1 more (except in proxy, mock, captures and recordings).\n",
                run(option, "apis").expect(0).err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void anApiOfTheSameNameKeepsKafkasOtherMessage(String option) {
        assertContains(run(option, "schema Metadata").expect(0).out(), "AllowAutoTopicCreation", "PortNumber");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void anApiOfAnotherNameReplacesBothMessages(String option) {
        assertContains(
                run(option, "explain 0000000e000c000000000001000000000007")
                        .expect(0)
                        .out(),
                "PulseRequest");
        assertContains(run(option, "smallest 12 --response").expect(2).err(), "Pulse has no response");
        assertContains(run(option, "schema HeartbeatResponse").expect(2).err(), "unknown API or message");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void sendAddsNoClientSoftwareToARequestWithoutThoseFields(String option) {
        try (MockBroker broker = MockBroker.builder().start()) {
            assertContains(
                    run(option, "send " + broker.address() + " 18").expect(0).err(), "ApiVersionsResponse v0");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void proxyMockAndRecordingKeepKafkasMessages(String option) throws Exception {
        String messages = project.option(option);
        Path recording = directory.resolve("recording");
        String request = "{'dryRun':true,'targets':[{'kind':4,'id':'1','settings':[{'setting':'%s','text':'%s'}]}]}"
                .formatted(CONFIG, PASSWORD)
                .replace('\'', '"');
        try (RunningCommand mock = RunningCommand.start("mock", "--port=0", "--log-requests", "--trees", messages)) {
            String broker = mock.await("start at (\\S+)\\. ");
            try (RunningCommand proxy =
                    RunningCommand.start("proxy", broker, "--port=0", "--trees", "--record=" + recording, messages)) {
                String address = proxy.await("start at (\\S+) reach");
                Run.of("send", address, "IncrementalAlterConfigs", request, messages);
                Run metadata =
                        Run.of("send", address, "Metadata", "--json", messages).expect(0);

                int port = metadata.json().requiredAt("/nodes/0/portNumber").asInt();
                assertFalse(broker.endsWith(":" + port), "clients would bypass the proxy");
                assertMasked(mock.await("(?s)\\A(.*validateOnly.*)"));
                assertMasked(proxy.await("(?s)\\A(.*validateOnly.*)"));
            }
        }
        assertMasked(Run.of("explain", "-f", recording.toString(), "--trees", messages)
                .out());
        assertMasked(Files.readString(recording, StandardCharsets.ISO_8859_1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void mockLoadsTrafficWithKafkasMessages(String option) throws Exception {
        // Fetch v13 has only the topic id, and the custom MetadataResponse could not resolve it.
        TestCapture capture = new TestCapture();
        capture.connect("consumer", 2)
                .call(1, 2, 12, TestMessages.lookup(), TestMessages.metadata())
                .call(3, 4, 13, TestMessages.fetch(0, TestMessages.ORDERS), TestMessages.fetched(0, 1));
        Path file = Files.write(directory.resolve("traffic.pcap"), capture.bytes());

        try (RunningCommand mock = RunningCommand.start("mock", "--port=0", "--load=" + file, project.option(option))) {
            String broker = mock.await("start at (\\S+)\\. ");
            Run metadata = Run.of("send", broker, "Metadata", "{\"topics\":null}", "--json")
                    .expect(0);

            assertEquals("1", mock.await("Loaded (\\d+) record batches"));
            assertEquals("orders", metadata.json().requiredAt("/topics/0/name").asText());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void capturesKeepKafkasMessages(String option) {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType((byte) 4)
                .setResourceName("1");
        resource.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(CONFIG)
                        .setValue(PASSWORD));
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        TestCapture capture = new TestCapture();
        capture.connect("admin", 1).call(1, 2, 1, request, new IncrementalAlterConfigsResponseData());

        assertMasked(capture.explain("--trees", project.option(option)).out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void onlyThePagesOfReplacementsHaveANotice(String option) throws Exception {
        try (RunningCommand serve = RunningCommand.start("serve", "--port=0", project.option(option))) {
            assertContains(serve.page("Metadata.html"), ">MetadataResponse is your message, not Kafka's.");
            assertContains(serve.page("Pulse.html"), "It has the API key of Kafka's Heartbeat.");
            assertContains(serve.page("LeaderAndIsr.html"), "It has the API key of Kafka's LeaderAndIsr.");
            assertContains(serve.page("Ping.html"), ">All messages</a>");
            assertFalse(serve.page("Ping.html").contains("not Kafka's"));
            assertFalse(serve.page("Produce.html").contains("not Kafka's"));
        }
    }

    @Test
    void classesCanBeCombinedWithTheirSchemaFiles() {
        assertEquals(
                run("--schemas", "apis").expect(0),
                Run.of("apis", project.option("--schemas"), project.option("--class-path")));
    }

    @ParameterizedTest
    @CsvSource({
        "other, demo.Apis$ApiVersionsRequest and other.Apis$ApiVersionsRequest both have API key 18; load only one",
        "demo, two codecs for the record demo.Apis$ApiVersionsRequest; load only one"
    })
    void customMessagesDoNotReplaceEachOther(String packageName, String error) throws IOException {
        CompiledProject other = CompiledProject.compile(directory, "Apis", """
                package %s;
                import dev.wirecord.annotation.*;
                public class Apis {
                    @KafkaMessage(apiKey = 18, type = MessageType.REQUEST, versions = "0", flexible = "none")
                    public record ApiVersionsRequest() {}
                    // Gives the provider another default name.
                    @KafkaEvent(byName = false) public record Added(int id) {}
                }
                """.formatted(packageName));

        assertContains(
                Run.of("apis", "-cp", project.classes() + File.pathSeparator + other.classes())
                        .expect(2)
                        .err(),
                error);
    }
}
