package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.record.Records;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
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
    void releasedCodecReturnsViewsOfADirectBuffer() throws Exception {
        // ShipRequest v0: order, depot, lines, shelves, gate, express, weight, label and log.
        String fields = "00".repeat(16) + "000164 00000000 00000000 0001 00 0000000000000000 000000010a 000000010b";
        byte[] body = HexFormat.of().parseHex(fields.replace(" ", ""));
        ByteBuffer direct = ByteBuffer.allocateDirect(body.length).put(0, body);
        try (URLClassLoader loader = Compilation.loader(Compilation.RELEASED.resolve("classes"))) {
            MessageCodec<?> codec = CodecRegistry.load(loader).request(1001);

            Object request = codec.read(ByteReader.viewOf(direct, ReadProfile.STRICT, ReadLimits.DEFAULT), 0);
            direct.put(body.length - 6, (byte) 1).put(body.length - 1, (byte) 2);

            ByteBuffer label =
                    (ByteBuffer) codec.recordType().getMethod("label").invoke(request);
            assertEquals(ByteBuffer.wrap(new byte[] {1}), label);
            assertEquals(
                    Records.of(new byte[] {2}),
                    codec.recordType().getMethod("log").invoke(request));
        }
    }

    @Test
    void itsSourceCompilesAndItsLockOpens(@TempDir Path folder) throws Exception {
        Path lock = Files.copy(Compilation.RELEASED.resolve("wire.lock"), folder.resolve("wire.lock"));

        Path classes = Compilation.in(folder, lock);

        assertEquals(printed(Compilation.RELEASED), run(SHOP, classes));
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

    static String printed(Path program) throws IOException {
        return Files.readString(program.resolve("output.txt"));
    }

    static String run(String mainClass, Path classes) throws Exception {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream standard = System.out;
        try (URLClassLoader loader = Compilation.loader(classes);
                PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8)) {
            System.setOut(out);
            loader.loadClass(mainClass).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
        } finally {
            System.setOut(standard);
        }
        return printed.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }
}
