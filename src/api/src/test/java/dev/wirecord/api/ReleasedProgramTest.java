package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs programs written against earlier releases, from their original class files and recompiled, and compares their
 * output. {@code released/README.md} describes them.
 */
class ReleasedProgramTest {

    private static final String SHOP = "org.example.shop.Shop";
    private static final String DEPOT = "org.example.depot.Depot";
    private static final Path NET = Compilation.RELEASED.resolve("net");

    @Test
    void itsClassesAndCodecsRunOnTheseJars() throws Exception {
        assertEquals(printed(Compilation.RELEASED), run(SHOP, Compilation.RELEASED.resolve("classes")));
    }

    @Test
    void itsSourceCompilesAndItsLockOpens(@TempDir Path folder) throws Exception {
        Path lock = Files.copy(Compilation.RELEASED.resolve("wire.lock"), folder.resolve("wire.lock"));

        Path classes = Compilation.in(folder, lock);

        assertEquals(printed(Compilation.RELEASED), run(SHOP, classes));
        assertEquals(Files.readString(Compilation.RELEASED.resolve("wire.lock")), Files.readString(lock));
    }

    @Test
    void netProgramIsBinaryCompatible() throws Exception {
        assertEquals(printed(NET), run(DEPOT, NET.resolve("classes")));
    }

    @Test
    void netProgramIsSourceCompatible(@TempDir Path project) throws Exception {
        Path classes = Compilation.compile(NET.resolve("src/org/example/depot"), project, "-proc:none");

        assertEquals(printed(NET), run(DEPOT, classes));
    }

    private static String printed(Path program) throws IOException {
        return Files.readString(program.resolve("output.txt"));
    }

    private static String run(String mainClass, Path classes) throws Exception {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream standard = System.out;
        URL[] program = {classes.toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(program, ReleasedProgramTest.class.getClassLoader());
                PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8)) {
            System.setOut(out);
            loader.loadClass(mainClass).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
        } finally {
            System.setOut(standard);
        }
        return printed.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }
}
