package dev.wirecord.processor;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.support.JdkCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs javac without {@code -d}, which writes each resource into the working directory under its file name alone. */
@Tag("slow")
class NoOutputDirectoryTest {

    @TempDir
    private Path root;

    @Test
    void filesOfTheUserStayUnchanged() throws Exception {
        write("work/project/shop/Ping.java", """
                package shop;

                import dev.wirecord.annotation.KafkaMessage;
                import dev.wirecord.annotation.MessageType;

                @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
                record Ping(int id) {}
                """);
        Path notes = write("work/project/messages", "my notes");
        // Two levels above the service file, where the class output would be if javac had kept the directories.
        Path otherBuild = write("wirecord-unfinished.txt", "other.Order");
        Path project = root.resolve("work/project");

        compile(project, "shop/Ping.java");

        assertTrue(Files.exists(project.resolve("shop/PingCodec.class")));
        assertEquals("my notes", Files.readString(notes));
        assertEquals("other.Order", Files.readString(otherBuild));
        // The troubleshooting page names this file as the symptom.
        assertTrue(Files.exists(project.resolve("dev.wirecord.codec.CodecProvider")));
    }

    /** Starts a process, because the compiler API cannot set the working directory. */
    private void compile(Path directory, String source) throws IOException, InterruptedException {
        String path = Compilations.joined(Compilations.classPath());
        List<File> processors = new ArrayList<>(Compilations.processorLibraries());
        processors.add(Compilations.processorAlone());
        String processorPath = Compilations.joined(processors);
        Path log = root.resolve("javac.log");
        Process javac = new ProcessBuilder(JdkCommand.tool(
                        "javac", "-Werror", "-classpath", path, "-processorpath", processorPath, source))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertTrue(javac.waitFor(2, MINUTES), "javac did not finish");
            assertEquals(0, javac.exitValue(), Files.readString(log));
        } finally {
            javac.destroyForcibly();
        }
    }

    private Path write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
