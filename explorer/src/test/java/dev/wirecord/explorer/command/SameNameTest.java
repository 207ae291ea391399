package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.net.MockBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests custom messages that have the names of Kafka's, but not their API keys. */
@Tag("slow")
class SameNameTest {

    private static final String SOURCE = """
            package demo;
            import dev.wirecord.annotation.*;
            public class Apis {
                @KafkaMessage(apiKey = 1002, type = MessageType.REQUEST, versions = "0", flexible = "none")
                public record HeartbeatRequest(int node) {}

                @KafkaMessage(apiKey = 1003, type = MessageType.REQUEST, versions = "0", flexible = "none")
                public record MetadataRequest(int shelf) {}
                @KafkaMessage(apiKey = 1003, type = MessageType.RESPONSE, versions = "0", flexible = "none")
                public record MetadataResponse(int books) {}

                @KafkaMessage(type = MessageType.DATA, versions = "0")
                public record ConsumerProtocolAssignment(int desk) {}
            }
            """;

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

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void theKeyAndTheClassSelectTheCustomMessage(String option) {
        String scope = option.equals("--schemas") ? "schemas." : "demo.Apis.";
        for (String message : List.of("1002", scope + "HeartbeatRequest")) {
            assertEquals(new Run(0, "00000007\n", ""), run(option, "encode " + message + " {\"node\":7}"));
            assertContains(run(option, "schema " + message).expect(0).out(), "Node");
            assertContains(run(option, "smallest " + message).expect(0).out(), "1002 (Heartbeat)");
            assertContains(run(option, "versions " + message).expect(0).out(), "v0  the first");
        }
        assertContains(
                run(option, "schema " + scope + "ConsumerProtocolAssignment")
                        .expect(0)
                        .out(),
                "Desk");
        assertContains(
                run(option, "decode -r -a 1003 -v 0 000000080000000100000007")
                        .expect(0)
                        .out(),
                "books");
        assertContains(run(option, "find Heartbeat").expect(0).out(), "key 12", "key 1002");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void kafkasMessagesAreUnchanged(String option) {
        for (String arguments : List.of(
                "schema 12",
                "versions 12",
                "smallest dev.wirecord.kafka.HeartbeatRequest",
                "schema dev.wirecord.kafka.ConsumerProtocolAssignment",
                "smallest Heartbeat --response",
                "encode 3 --template",
                "decode 00000014000c00000000000100000001670000000500016d")) {
            assertEquals(
                    Run.of(arguments.split(" ")).expect(0).out(),
                    run(option, arguments).expect(0).out());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void anAmbiguousNameListsBothKeys(String option) {
        for (String arguments : List.of("schema Heartbeat", "smallest HeartbeatRequest", "versions heartbeat")) {
            assertContains(
                    run(option, arguments).expect(2).err(),
                    "(API key 12)",
                    "(API key 1002)",
                    "Select one by its API key or class name");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void sendAndTemplatesKeepTheKey(String option) {
        try (MockBroker broker = MockBroker.builder().start()) {
            String send = "send " + broker.address();

            assertContains(run(option, send + " 3").expect(0).out(), "brokers");
            assertContains(run(option, send + " Metadata").expect(2).err(), "(API key 3)", "(API key 1003)");
            Run template = run(option, send + " 1003 --template").expect(0);
            assertContains(template.out(), "shelf");
            assertContains(template.err(), send + " 1003 -f FILE");
        }
        assertContains(run(option, "encode 1003 -r --template").expect(0).err(), "encode 1003 --response --version 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void onlySelectsKafkasApiByName(String option) {
        TestCapture capture = new TestCapture();
        capture.connect("consumer", 1)
                .call(1, 2, 4, TestMessages.heartbeat("g", "m", 1), TestMessages.heartbeatResponse(Errors.NONE));

        assertContains(
                capture.explain("--only=Heartbeat", project.option(option)).out(), "Heartbeat v4");
        assertFalse(capture.explain("--only=1002", project.option(option)).out().contains("Heartbeat v4"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--class-path", "--schemas"})
    void pagesNeedCustomOnlyAndHaveNoReleaseHistory(String option) throws IOException {
        String output = "--output=" + directory;
        assertContains(
                Run.of("site", output, project.option(option)).expect(2).err(),
                "set another \"name\"",
                "site --custom-only");

        Run.of("site", "--custom-only", output, project.option(option)).expect(0);

        assertFalse(Files.readString(directory.resolve("Heartbeat.html")).contains("class=\"since\""));
    }
}
