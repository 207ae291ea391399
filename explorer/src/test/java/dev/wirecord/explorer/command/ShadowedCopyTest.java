package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.tools.ToolProvider;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads events named Order: the shop's original, the copies of billing and audit, and the unrelated one of a restaurant. */
@Tag("slow")
class ShadowedCopyTest {

    // OrderId is "17" and Line2 is "a", with the tags from the manual's stored format.
    private static final String VALUE = "00010295a1220303313790fb67020261";

    @TempDir
    private static Path root;

    private static String log;

    @BeforeAll
    static void createProjectsAndLog() throws IOException {
        compile("shop", "", "String orderId, String line2");
        compile("billing", ", copyOf = \"Order.json\"", "String orderId, dev.wirecord.type.TaggedFields unknown");
        compile("audit", ", copyOf = \"Order.json\"", "String orderId, dev.wirecord.type.TaggedFields unknown");
        compile("restaurant", "", "String dish");
        Header[] headers = {new RecordHeader("wirecord.value.type", "Order".getBytes(UTF_8))};
        SimpleRecord record = new SimpleRecord(1000L, null, HexFormat.of().parseHex(VALUE), headers);
        log = Files.createDirectory(root.resolve("orders-0")).toString();
        Files.write(
                Path.of(log, "00000000000000000000.log"),
                Utils.toArray(
                        MemoryRecords.withRecords(Compression.NONE, record).buffer()));
    }

    private static void compile(String project, String attributes, String fields) throws IOException {
        Path classes = Files.createDirectory(root.resolve(project));
        Path source = Files.writeString(classes.resolve("Order.java"), """
                package %s;
                @SuppressWarnings("wirecord")
                @dev.wirecord.annotation.KafkaEvent(byName = true%s)
                public record Order(%s) {}
                """.formatted(project, attributes, fields));
        List<String> arguments = new ArrayList<>(List.of("-processorpath", System.getProperty("java.class.path")));
        arguments.addAll(List.of(
                "-d", classes.toString(), "-Awirecord.export=" + classes.resolve("schemas"), source.toString()));
        arguments.add("-Awirecord.lock=none");
        if (!attributes.isEmpty()) {
            arguments.add("-Awirecord.schemas=" + root.resolve("shop/schemas"));
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
    }

    private static Run run(String sources, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        List<String> classPath = new ArrayList<>();
        for (String source : sources.split(" ", -1)) {
            if (source.endsWith("/schemas")) {
                arguments.add("--schemas=" + root.resolve(source));
            } else {
                classPath.add(root.resolve(source).toString());
            }
        }
        arguments.addAll(List.of("-cp", String.join(File.pathSeparator, classPath)));
        return Run.of(arguments.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "billing shop",
                "shop billing audit",
                "billing/schemas shop/schemas",
                "shop/schemas billing/schemas",
                "billing audit shop/schemas",
                "shop billing/schemas",
                "billing shop billing/schemas shop/schemas"
            })
    void theOriginalWins(String sources) {
        assertContains(run(sources, "explain", log).expect(0).out(), "line2: \"a\"");
        assertContains(
                run(sources, "explain", log, "--value=orders=Order").expect(0).out(), "line2: \"a\"");
        assertEquals(
                "a",
                run(sources, "decode", VALUE).expect(0).json().path("line2").asText());
        assertContains(run(sources, "schema", "Order").expect(0).out(), "Line2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"billing shop", "billing shop/schemas"})
    void theCopyCanBeSelectedByItsClass(String sources) {
        String out = run(sources, "explain", log, "--value=orders=billing.Order")
                .expect(0)
                .out();

        assertContains(out, "orderId: \"17\"");
        assertFalse(out.contains("line2"), out);
    }

    @Test
    void unrelatedEventsOfOneNameStayUndecoded() {
        assertContains(run("shop billing restaurant", "explain", log).expect(0).out(), "0x000102");
        assertContains(
                run("shop/schemas restaurant/schemas", "explain", log).expect(2).err(), "load only one of them");
    }
}
