package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;

/** Compiles the page's examples in order against one lock, and checks the results in their comments. */
class EvolutionPageTest extends OrderFixture {

    private static final Pattern BLOCK = Pattern.compile("```(\\w*)\n(.*?)```", Pattern.DOTALL);
    private static final Pattern TYPE_NAME = Pattern.compile("(?:record|enum) (\\w+)");
    private static final String EXAMPLE = """
            public class Example {
                public static Object run() {
                    var codec = dev.wirecord.codec.CodecRegistry.load(Order.class.getClassLoader()).codec(Order.class);
                    return %s
                }

                static byte[] hex(String text) {
                    return java.util.HexFormat.of().parseHex(text.replace(" ", ""));
                }
            }
            """;

    private final Map<String, JavaFileObject> types = new TreeMap<>();

    @Test
    void examplesCompileAndGiveTheResultsShown() throws Exception {
        Matcher block = BLOCK.matcher(
                Files.readString(Path.of("../src/site/evolution.md")).replace("\r", ""));
        while (block.find()) {
            String text = block.group(2);
            if (block.group(1).equals("diff")) {
                String[] lines = text.split("\n", -1);
                editLock(lines[0].substring(1), lines[1].substring(1));
            } else if (text.startsWith("codec.")) {
                for (String line : text.lines().toList()) {
                    run(line);
                }
            } else {
                replaceTypes(text);
            }
        }
        assertLockContains("shop.Order: data, versions 2-4, flexible 3+");
    }

    private void replaceTypes(String text) throws IOException {
        for (String declaration : text.split("\n\n", -1)) {
            Matcher name = TYPE_NAME.matcher(declaration);
            assertTrue(name.find(), declaration);
            types.put(name.group(1), source("shop." + name.group(1), declaration));
        }
        assertCompiles(clean(), types.values().toArray(JavaFileObject[]::new));
    }

    private void run(String line) throws Exception {
        Workspace workspace = clean("-Awirecord.lock.mode=check");
        JavaFileObject example = source("shop.Example", EXAMPLE.formatted(line));
        assertCompiles(
                workspace,
                Stream.concat(types.values().stream(), Stream.of(example)).toArray(JavaFileObject[]::new));
        Object result = workspace
                .classLoader()
                .loadClass("shop.Example")
                .getMethod("run")
                .invoke(null);
        String shown = line.substring(line.indexOf("// ") + 3);
        if (result instanceof byte[] bytes) {
            assertEquals(shown.replace(" ", ""), HexFormat.of().formatHex(bytes), line);
        } else {
            assertEquals(shown, result.toString(), line);
        }
    }
}
