package org.example.gradle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.kotlin.cli.common.ExitCode;
import org.jetbrains.kotlin.cli.jvm.K2JVMCompiler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The build files of the manual's page about Gradle, each with sources that need what it declares. */
class GradlePageTest {

    private static final Path PROJECTS = Repository.path("src/it/projects");

    @TempDir
    private static Path home;

    @TempDir
    private Path folder;

    /** The build files in the order of the page. */
    private GradleProject project(int index) throws IOException {
        Files.writeString(folder.resolve("build.gradle"), buildFiles().get(index));
        return new GradleProject(folder, home);
    }

    static List<String> buildFiles() {
        return Page.read("reference/gradle.md").blocks("kotlin");
    }

    private void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    /** The other tests run them as Groovy; what Gradle runs Kotlin with is in no public repository. */
    @Test
    void buildFilesAreKotlinToo() throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "-no-stdlib",
                "-no-reflect",
                "-classpath",
                System.getProperty("java.class.path"),
                "-d",
                folder.resolve("classes").toString(),
                "src/test/kotlin/Accessors.kt"));
        List<String> files = buildFiles();
        for (String file : files) {
            Path source = folder.resolve("Build" + arguments.size() + ".kt");
            Files.writeString(source, "private fun org.gradle.api.Project.build() {\n" + file + "}\n");
            arguments.add(source.toString());
        }
        ByteArrayOutputStream messages = new ByteArrayOutputStream();

        ExitCode code = new K2JVMCompiler().exec(new PrintStream(messages), arguments.toArray(String[]::new));

        assertEquals(4, files.size());
        assertEquals(ExitCode.OK, code, messages.toString());
    }

    @Test
    void catalog() throws IOException {
        copy(PROJECTS.resolve("catalog/src"), folder.resolve("src"));
        GradleProject project = project(0);

        project.compile("compileJava");

        assertEquals(
                Files.readString(PROJECTS.resolve("catalog/expected.txt")),
                project.run("main", "org.example.Heartbeat"));
    }

    @Test
    void ownMessages() throws IOException {
        Page page = Page.read("reference/messages.md");
        Path source = folder.resolve("src/main/java/Greeting.java");
        Files.createDirectories(source.getParent());
        Files.writeString(source, page.blocks("java").get(0));
        GradleProject project = project(1);

        project.compile("compileJava");

        assertEquals(page.blocks("text").get(0) + "\n", project.run("main", "Greeting"));
        assertTrue(Files.readString(folder.resolve("wire.lock")).contains("GreetRequest: request 1000, versions 0-1"));
    }

    @Test
    void versionsTestsAndOptions() throws IOException {
        copy(PROJECTS.resolve("gradle/parcels"), folder);
        GradleProject project = project(2);

        project.compile("compileJava");
        project.compile("compileTestJava");

        assertEquals("0003416461000001f4\n", project.run("main", "org.example.parcels.Parcel"));
        assertEquals("00027570\n0\n", project.run("test", "org.example.parcels.Sticker"));
        String lock = Files.readString(folder.resolve("wire.lock"));
        assertTrue(lock.contains("Parcel") && !lock.contains("Sticker"), lock);
        assertTrue(Files.exists(folder.resolve("build/schemas/Parcel.json")));
    }

    @Test
    void schemas() throws IOException {
        copy(PROJECTS.resolve("schemas/src/main/schemas"), folder.resolve("src/main/schemas"));
        Path description = folder.resolve("src/main/java/org/example/parking/package-info.java");
        Files.createDirectories(description.getParent());
        Files.copy(PROJECTS.resolve("schemas/src/main/java/org/example/parking/package-info.java"), description);
        GradleProject project = project(3);

        project.compile("compileJava");

        assertTrue(
                Files.exists(folder.resolve("build/classes/java/main/org/example/parking/OpenGateRequestCodec.class")));
        Path schema = folder.resolve("src/main/schemas/OpenGateRequest.json");
        assertTrue(project.task("compileJava").getInputs().getFiles().contains(schema.toFile()));
    }
}
