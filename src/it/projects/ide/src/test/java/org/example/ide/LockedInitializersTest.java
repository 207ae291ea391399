package org.example.ide;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.wirecord.support.Page;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.example.ide.LanguageServer.Change;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the guide's class in the language server after a Maven build has locked its initializer. */
class LockedInitializersTest {

    private static final int STEP_TIMEOUT_SECONDS = 120;

    @TempDir
    private Path directory;

    @Test
    void theLanguageServerAcceptsWhatJavacHasLocked() throws Exception {
        String home = System.getenv("JDTLS_HOME");
        assumeTrue(home != null, "JDTLS_HOME does not name the Eclipse JDT language server");
        MavenProject maven = MavenProject.createIn(directory);
        Path project = maven.directory();
        Path sources = Files.createDirectories(project.resolve("src/main/java/shop"));
        Files.writeString(sources.resolve("BaseEvent.java"), "package shop; public class BaseEvent { String id; }");
        Files.writeString(sources.resolve("Address.java"), "package shop; public record Address(String city) {}");
        Path event = Files.writeString(sources.resolve("OrderPlaced.java"), guideClass());
        MavenProject.Build build = maven.build("compile");
        assertEquals(0, build.status(), build.log());
        assertTrue(Files.readString(project.resolve("wire.lock")).contains("missing true"));

        try (LanguageServer server = new LanguageServer(
                Path.of(home), Path.of(System.getProperty("java.home")), directory.resolve("server"))) {
            server.open(project, maven.settings());

            // The error comes first, because it shows that the processor runs, and that it sees the value.
            server.notifyOf(Files.writeString(event, guideClass().replace("= true;", "= false;")), Change.CHANGED);
            await(server, errors -> errors.toString().matches("(?s).*\\[LockDefaultChanged].*now read as false.*"));
            server.notifyOf(Files.writeString(event, guideClass()), Change.CHANGED);
            await(server, List::isEmpty);
        }
    }

    /** Returns the listing without Lombok, which would need an agent in the server. */
    private static String guideClass() {
        String listing = Page.read("guide/04-store-events.md")
                .section("Use a class that you already have")
                .blocks("java")
                .getFirst();
        return "package shop; import dev.wirecord.annotation.*; import java.util.*;\n"
                + listing.replaceAll("(?m)^@(?!Kafka).*\n|private ", "");
    }

    private static void await(LanguageServer server, Predicate<List<String>> isReached) throws Exception {
        long deadline = System.nanoTime() + SECONDS.toNanos(STEP_TIMEOUT_SECONDS);
        for (server.build(); !isReached.test(server.errors()); server.build()) {
            assertTrue(System.nanoTime() < deadline, () -> "the errors are " + server.errors());
            Thread.sleep(100);
        }
    }
}
