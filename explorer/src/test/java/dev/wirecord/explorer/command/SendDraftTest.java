package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SendDraftTest {

    private static final String SOURCE = """
            package demo;
            import dev.wirecord.annotation.*;
            public class Apis {
                @KafkaMessage(apiKey = 2000, type = MessageType.REQUEST, versions = "0-1", flexible = "0+")
                public record PayRequest() {}
                @KafkaMessage(apiKey = 2000, type = MessageType.RESPONSE, versions = "0-1", flexible = "0+",
                        latestVersionUnstable = true)
                public record PayResponse(long id) {}

                @KafkaMessage(apiKey = 2001, type = MessageType.REQUEST, versions = "0", flexible = "0+",
                        latestVersionUnstable = true)
                public record RefundRequest() {}
                @KafkaMessage(apiKey = 2001, type = MessageType.RESPONSE, versions = "0", flexible = "0+")
                public record RefundResponse(long id) {}
            }
            """;

    @Test
    void sendUsesADraftOnlyIfItsNumberIsGiven(@TempDir Path output) throws Exception {
        CompiledProject project = CompiledProject.compile(output, "Apis", SOURCE);
        try (URLClassLoader loader =
                        new URLClassLoader(new URL[] {project.classes().toUri().toURL()});
                KafkaServer server = KafkaServer.service()
                        .registry(CodecRegistry.load(loader))
                        .filter(Filter.serve(
                                loader.loadClass("demo.Apis$PayRequest"),
                                Object.class,
                                0,
                                1,
                                (request, context) -> context.reject(KafkaError.POLICY_VIOLATION)))
                        .start()) {
            String send = "send " + server.address();
            for (String option : List.of("--class-path", "--schemas")) {
                String messages = project.option(option);

                assertContains(Run.withOption(messages, send + " Pay").err(), "PayResponse v0");
                assertContains(
                        Run.withOption(messages, send + " Pay --version 1").err(), "PayResponse v1");
                assertContains(
                        Run.withOption(messages, send + " Refund").expect(2).err(),
                        "RefundRequest has only a draft version",
                        "--version 0");
            }
        }
    }
}
