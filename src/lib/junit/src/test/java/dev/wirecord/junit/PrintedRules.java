package dev.wirecord.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.junit.Sweep.Run;
import dev.wirecord.net.MockBroker;
import java.io.ByteArrayOutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Compiles the rules in failure messages, and runs a test with each of them outside any sweep. */
final class PrintedRules {

    private static final String INTRODUCTION = "add this rule before any client starts:\n";

    /** A failed run, and the body of its test. */
    record Finding(Run run, ThrowingConsumer<MockBroker> test) {}

    private PrintedRules() {}

    /** Returns the message of the assertion that fails with each finding's rule, or "passed". */
    static List<String> replay(List<Finding> findings, Path directory) throws Exception {
        compile(findings, directory);
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            Class<?> rules = loader.loadClass("Printed");
            List<Callable<String>> replays = new ArrayList<>();
            for (Finding finding : findings) {
                String method = "rule" + replays.size();
                replays.add(() -> {
                    try (MockBroker kafka = MockBroker.builder().brokers(3).start()) {
                        rules.getMethod(method, MockBroker.class).invoke(null, kafka);
                        finding.test().accept(kafka);
                        return "passed";
                    } catch (Throwable e) {
                        return String.valueOf(e.getMessage());
                    }
                });
            }
            List<String> messages = new ArrayList<>();
            for (Future<String> replay : threads.invokeAll(replays, 2, TimeUnit.MINUTES)) {
                messages.add(replay.get());
            }
            return messages;
        } finally {
            threads.shutdownNow();
        }
    }

    private static void compile(List<Finding> findings, Path directory) throws Exception {
        StringBuilder source = new StringBuilder("""
                import dev.wirecord.conversation.KafkaError;
                import dev.wirecord.kafka.*;
                import dev.wirecord.net.MockBroker;
                import dev.wirecord.net.rule.Moment;
                import java.time.Duration;

                public class Printed {
                """);
        for (int i = 0; i < findings.size(); i++) {
            String message = findings.get(i).run().message();
            String rule = message.substring(message.indexOf(INTRODUCTION) + INTRODUCTION.length());
            source.append("public static void rule%d(MockBroker kafka) {%n%s%n}%n".formatted(i, rule));
        }
        Path file = Files.writeString(directory.resolve("Printed.java"), source.append("}"));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, "-proc:none", file.toString());
        assertEquals(0, status, errors.toString(StandardCharsets.UTF_8));
    }
}
