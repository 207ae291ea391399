package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command shows a failed call of a custom API as one, and never as a record. */
@Tag("slow")
class FailedCallTest {

    private static final String SOURCE = """
            package demo;
            import dev.wirecord.annotation.*;
            public class Apis {
                @KafkaMessage(apiKey = 2000, type = MessageType.REQUEST, versions = "0", flexible = "0+")
                public record BalanceRequest() {}
                @KafkaMessage(apiKey = 2000, type = MessageType.RESPONSE, versions = "0", flexible = "0+")
                public record BalanceResponse(long cents) {}
            }
            """;

    /** Fails a call with POLICY_VIOLATION and the message "no". */
    private static final String FRAME = "0000000d0000000701c3ae0104002c6e6f";

    private static final String FAILURE = "The server sent POLICY_VIOLATION instead of BalanceResponse: no";

    private static CompiledProject project;

    @BeforeAll
    static void compile(@TempDir Path output) throws IOException {
        project = CompiledProject.compile(output, "Apis", SOURCE);
    }

    private static Run run(String arguments) {
        return Run.withOption(project.option("--class-path"), arguments);
    }

    @Test
    void sendAndARecordingNameTheError(@TempDir Path directory) throws Exception {
        Path recording = directory.resolve("recording");
        try (URLClassLoader loader =
                        new URLClassLoader(new URL[] {project.classes().toUri().toURL()});
                KafkaServer server = KafkaServer.service()
                        .registry(CodecRegistry.load(loader))
                        .filter(Filter.serve(
                                loader.loadClass("demo.Apis$BalanceRequest"),
                                Object.class,
                                (request, context) -> context.reject(KafkaError.POLICY_VIOLATION, "no")))
                        .start()) {
            server.exchanges().record(recording);
            Run send = run("send " + server.address() + " Balance").expect(1);

            assertEquals("", send.out());
            assertContains(send.err(), FAILURE, "44 POLICY_VIOLATION");
        }
        String messages = project.option("--class-path");
        String text = Run.of("explain", "-f", recording.toString(), "--trees", messages)
                .expect(0)
                .out();

        assertContains(text, FAILURE);
        assertFalse(text.contains("malformed") || text.contains("Cannot decode"), text);
        assertContains(
                Run.of("explain", "-f", recording.toString(), "--trees", "--json", messages)
                        .out(),
                "\"failedCall\"");
    }

    @Test
    void explainShowsTheFailure() {
        String out = run("explain --response --api Balance --version 0 " + FRAME)
                .expect(0)
                .out();

        assertContains(out, "failed with POLICY_VIOLATION", "failed_call");
    }

    @Test
    void decodePrintsNoRecord() {
        Run decode = run("decode --response --api Balance --version 0 " + FRAME).expect(1);

        assertEquals("", decode.out());
        assertContains(decode.err(), FAILURE);
    }
}
