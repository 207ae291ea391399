package dev.wirecord.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.oracle.bridge.RecordMessage;
import dev.wirecord.oracle.draw.RandomValues;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs a program that was compiled against the catalog of Kafka 4.3 on catalogs of Kafka 4.4. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpgradeDrillTest {

    private static final int SAMPLES = 5;
    private static final Path OLD = location(KafkaCodecs.class);
    private static final Path UPGRADED = Path.of(System.getProperty("upgraded.catalog"));
    private static final Path PLAIN = Path.of(System.getProperty("plain.catalog"));

    private final Path directory = Path.of("target/drill");
    private final List<String> samples = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();

    @BeforeAll
    void runOnTheOldCatalog() throws Exception {
        KafkaCodecs catalog = new KafkaCodecs();
        List<MessageCodec<?>> codecs = IntStream.range(0, catalog.entries().size())
                .filter(i -> !catalog.entries().get(i).versions().isNone())
                .<MessageCodec<?>>mapToObj(catalog::codec)
                .toList();
        codecs.forEach(this::addSamples);
        Files.write(Files.createDirectories(directory).resolve("samples.txt"), samples);
        Files.writeString(directory.resolve("Program.java"), ProgramSource.of(codecs));
        compile("old", OLD);
        expected.addAll(run("old", OLD));

        assertEquals(728 * SAMPLES, expected.size(), "lines for the message versions of Kafka 4.3");
        for (int i = 0; i < samples.size(); i++) {
            String sample = samples.get(i);
            String copies = sample + sample.substring(sample.lastIndexOf(' ')) + " ";
            assertTrue(expected.get(i).startsWith(copies), expected.get(i));
        }
    }

    @Test
    void theCompiledProgramWritesEqualBytesOnTheUpgradedCatalog() throws Exception {
        assertIterableEquals(expected, run("old", UPGRADED));
    }

    @Test
    void itsSourceCompilesAgainstTheUpgradedCatalog() throws Exception {
        compile("upgraded", UPGRADED);
        assertIterableEquals(expected, run("upgraded", UPGRADED));
    }

    @Test
    void itFailsToLinkOnACatalogThatIgnoresTheEarlierRelease() throws Exception {
        List<String> output = run("old", PLAIN);
        assertTrue(output.contains("dev.wirecord.kafka.ApiVersionsRequest 0 NoSuchMethodError"));
        assertTrue(output.contains("dev.wirecord.kafka.TxnOffsetCommitRequest 0 NoSuchMethodError"));
    }

    @Test
    void twoCatalogsAreAnError() throws Exception {
        String error =
                "DuplicateCodecException: the class path must have one Kafka catalog, but has wirecord-catalog and wirecord-catalog-4.4.";
        for (List<String> output : List.of(run("old", UPGRADED, PLAIN), run("old", PLAIN, UPGRADED))) {
            assertTrue(output.get(0).contains(error), output.get(0));
        }
    }

    private void addSamples(MessageCodec<?> codec) {
        RecordMessage<?> message = RecordMessage.of(codec);
        RandomValues values = new RandomValues(codec.schema());
        Random random = new Random(codec.name().hashCode());
        for (int version = codec.versions().lowest();
                version <= codec.versions().highest();
                version++) {
            for (int i = 0; i < SAMPLES; i++) {
                byte[] bytes = message.encode(values.draw(random, version), version);
                samples.add(codec.recordType().getName() + " " + version + " "
                        + HexFormat.of().formatHex(bytes));
            }
        }
    }

    private void compile(String output, Path catalog) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        log,
                        log,
                        "-proc:none",
                        "-cp",
                        classPath(output, catalog),
                        "-d",
                        directory.resolve(output).toString(),
                        directory.resolve("Program.java").toString());
        assertEquals(0, status, log.toString(UTF_8));
    }

    private List<String> run(String program, Path... catalogs) throws Exception {
        Path output = directory.resolve("output.txt");
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath(program, catalogs),
                        "Program",
                        directory.resolve("samples.txt").toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(java.waitFor(3, TimeUnit.MINUTES), "the program timed out");
        } finally {
            java.destroyForcibly();
        }
        return Files.readAllLines(output).stream()
                .filter(line -> !line.startsWith("Picked up "))
                .toList();
    }

    private String classPath(String program, Path... catalogs) {
        return Stream.concat(
                        Stream.of(
                                directory.resolve(program), location(MessageCodec.class), location(KafkaMessage.class)),
                        Stream.of(catalogs))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static Path location(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }
}
