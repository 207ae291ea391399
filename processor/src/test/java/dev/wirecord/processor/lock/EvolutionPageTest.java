package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applies compatible edits to a locked first release, and checks the results in the comments. */
@Tag("slow")
class EvolutionPageTest extends OrderFixture {

    private static final String FIRST_RELEASE = "The first release";
    private static final String WIDEN = "Widen an int to a long";

    // The note that a declaration gets if it contains the text.
    private static final Map<String, String> NOTES =
            Map.of("SHIPPED", "[LockConstantRemoved]", "versions = \"1-2\"", VERSION_NEW);

    private static final String OLD = "old.";
    private static final Page PAGE = Page.read("reference/evolution.md");

    // The edits that the manual describes without code. A call that starts with "old." runs on the release before.
    private static final Page EDITS = new Page("""
            ## The first release
            ```java
            enum Status { @KafkaCode(0) NEW, @KafkaCode(1) PAID }

            @KafkaEvent(byName = false)
            record Order(int cents, OpenEnum<Status> status, TaggedFields unknown) {}
            ```
            ```java
            write(new Order(250, PAID, EMPTY)); // 0001 000000fa 010100 00
            ```

            ## Add a field
            ```java
            @KafkaEvent(byName = false)
            record Order(int cents, OpenEnum<Status> status, @KafkaField(tag = 0) boolean gift, TaggedFields unknown) {}
            ```
            ```java
            write(new Order(250, PAID, false, EMPTY));     // 0001 000000fa 010100 00
            write(new Order(250, PAID, true, EMPTY));      // 0001 000000fa 010100 01000101
            old.rewrite("0001 000000fa 010100 01000101");  // 0001 000000fa 010100 01000101
            ```
            ```java
            @KafkaEvent(byName = false, versions = "1-2")
            record Order(
                    int cents,
                    OpenEnum<Status> status,
                    @KafkaField(tag = 0) boolean gift,
                    @KafkaField(versions = "2+") int discount,
                    TaggedFields unknown) {}
            ```
            ```java
            write(new Order(250, PAID, false, 0, EMPTY));         // 0001 000000fa 010100 00
            write(new Order(250, PAID, false, 50, EMPTY));        // 0002 000000fa 010100 00000032 00
            old.read("0002 000000fa 010100 00000032 00");         // UnsupportedVersionException
            write("1-1", new Order(250, PAID, false, 50, EMPTY)); // UnsupportedVersionException
            ```

            ## Remove a field
            ```java
            @KafkaEvent(byName = false)
            record Order(int cents, TaggedFields unknown) {
                @KafkaRetired record Retired(@SuppressWarnings("wirecord") @KafkaField(after = "cents") OpenEnum<Status> status) {}
            }
            ```
            ```java
            rewrite("0001 000000fa 010100 00");       // 0001 000000fa ff 00
            old.read("0001 000000fa ff 00").status(); // null
            ```

            ## Add or remove a constant
            ```java
            enum Status { @KafkaCode(0) NEW, @KafkaCode(2) SHIPPED }
            ```
            ```java
            write(new Order(250, OpenEnum.of(Status.SHIPPED), EMPTY)); // 0001 000000fa 010200 00
            old.rewrite("0001 000000fa 010200 00");                    // 0001 000000fa 010200 00
            read("0001 000000fa 010100 00").status();                  // unknown(1)
            ```

            ## Keep the old constructor
            ```java
            @KafkaEvent(byName = false)
            record Order(int cents, OpenEnum<Status> status, @KafkaField(tag = 0) boolean gift, TaggedFields unknown) {
                public Order(int cents, OpenEnum<Status> status, TaggedFields unknown) {
                    this(cents, status, false, unknown);
                }
            }
            ```
            """);

    private static final Page RECIPES = new Page(PAGE.text() + EDITS.text());
    private static final Pattern TYPE_NAME = Pattern.compile("(?:record|enum) (\\w+)");
    private static final String CALLER = """
            import dev.wirecord.codec.MessageCodec;
            import dev.wirecord.schema.Versions;
            import dev.wirecord.type.OpenEnum;

            public class Caller {
                static final OpenEnum<Status> PAID = OpenEnum.of(%s);
                static final TaggedFields EMPTY = TaggedFields.EMPTY;
                static final MessageCodec<Order> CODEC = OrderCodec.INSTANCE;

                static byte[] write(Order order) {
                    return write("1+", order);
                }

                static byte[] write(String range, Order order) {
                    return CODEC.encodeWithVersion(order, CODEC.lowestVersionIn(Versions.parse(range)).applyAsInt(order));
                }

                static Order read(String hex) {
                    return CODEC.decodeWithVersion(java.util.HexFormat.of().parseHex(hex.replace(" ", "")));
                }

                static byte[] rewrite(String hex) {
                    return write(read(hex));
                }

                %s
            }
            """;

    private final Map<String, JavaFileObject> types = new TreeMap<>();
    private final List<Workspace> releases = new ArrayList<>();

    @BeforeEach
    void lockTheFirstRelease() throws IOException {
        releaseFirstBlock(FIRST_RELEASE);
    }

    static Stream<String> sectionsWithCode() {
        return RECIPES.sections().entrySet().stream()
                .filter(section -> !section.getValue().blocks().isEmpty())
                .map(Map.Entry::getKey);
    }

    @ParameterizedTest
    @MethodSource("sectionsWithCode")
    void examplesCompileAndGiveTheResultsShown(String heading) throws Exception {
        for (Page.Block block : RECIPES.section(heading).blocks()) {
            String text = block.code();
            if (TYPE_NAME.matcher(text).find()) {
                release(text);
            } else {
                assertResults(text);
            }
        }
    }

    @Test
    void compiledCallerNeedsTheSecondaryConstructor() throws Exception {
        String call = "write(new Order(250, PAID, EMPTY));";
        Path caller = compileCaller(latest(), List.of(call));

        releaseFirstBlock("Add a field");
        assertEquals("NoSuchMethodError", run(caller, 0, latest()));

        releaseFirstBlock("Keep the old constructor");
        assertEquals("0001" + "000000fa" + "010100" + "00", run(caller, 0, latest()));
    }

    @Test
    void widenedNumberChangesItsVersionExactlyAtTheLimitsOfInt() throws Exception {
        releaseFirstBlock(WIDEN);

        assertResults("""
                write(new Order(250L, PAID, EMPTY)); // 0001 000000fa 010100 00
                write(new Order(1L << 32, PAID, EMPTY)); // 0002 00000000 010100 0000000100000000 00
                write(new Order(0L, PAID, EMPTY)); // 0001 00000000 010100 00
                write(new Order(2147483647L, PAID, EMPTY)); // 0001 7fffffff 010100 00
                write(new Order(-2147483648L, PAID, EMPTY)); // 0001 80000000 010100 00
                write(new Order(2147483648L, PAID, EMPTY)); // 0002 00000000 010100 0000000080000000 00
                write(new Order(-2147483649L, PAID, EMPTY)); // 0002 00000000 010100 ffffffff7fffffff 00
                write(new Order(Long.MIN_VALUE, PAID, EMPTY)); // 0002 00000000 010100 8000000000000000 00
                read("0001 80000000 010100 00").cents(); // -2147483648
                rewrite("0001 ffffffff 010100 00"); // 0001 ffffffff 010100 00
                read("0002 00000000 010100 7fffffffffffffff 00").cents(); // 9223372036854775807
                write("2-2", read("0001 000000fa 010100 00")); // 0002 000000fa 010100 0000000000000000 00
                write("1-1", new Order(2147483648L, PAID, EMPTY)); // UnsupportedVersionException
                old.read("0002 00000000 010100 0000000100000000 00"); // UnsupportedVersionException
                """);
    }

    private void releaseFirstBlock(String heading) throws IOException {
        release(RECIPES.section(heading).blocks().get(0).code());
    }

    private Workspace latest() {
        return releases.get(releases.size() - 1);
    }

    /** Replaces the declared types, and compiles all types against the lock. */
    private void release(String declarations) throws IOException {
        for (String declaration : declarations.split("\n\n(?=\\S)", -1)) {
            Matcher name = TYPE_NAME.matcher(declaration);
            assertTrue(name.find(), declaration);
            types.put(
                    name.group(1), source("shop." + name.group(1), "import dev.wirecord.type.OpenEnum;" + declaration));
        }
        Workspace workspace = clean();
        List<String> notes = NOTES.keySet().stream()
                .filter(declarations::contains)
                .map(NOTES::get)
                .toList();
        assertNotes(notes, workspace, types.values().toArray(JavaFileObject[]::new));
        releases.add(workspace);
    }

    private void assertResults(String block) throws Exception {
        List<String> current =
                block.lines().filter(line -> !line.startsWith(OLD)).toList();
        List<String> old = block.lines()
                .filter(line -> line.startsWith(OLD))
                .map(line -> line.substring(OLD.length()))
                .toList();
        assertResults(latest(), current);
        if (!old.isEmpty()) {
            assertResults(releases.get(releases.size() - 2), old);
        }
    }

    private void assertResults(Workspace release, List<String> lines) throws Exception {
        assertFalse(lines.isEmpty());
        Path caller = compileCaller(release, lines);
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            String shown = line.substring(line.indexOf("// ") + 3);
            assertEquals(shown.replace(" ", ""), run(caller, i, release), line);
        }
    }

    /** Compiles one method per line into a directory of its own, so that it can run against another release. */
    private Path compileCaller(Workspace release, List<String> lines) throws IOException {
        String methods = IntStream.range(0, lines.size())
                .mapToObj(i -> "public static Object line%d() { return %s\n}".formatted(i, lines.get(i)))
                .collect(Collectors.joining("\n"));
        // One section removes the constant, and does not use it.
        String paid = methods.contains("PAID") ? "Status.PAID" : "Status.NEW";
        Path classes = Files.createTempDirectory(folder, "caller");
        assertCompiles(new Workspace(classes).with(release), source("shop.Caller", CALLER.formatted(paid, methods)));
        return classes;
    }

    /** Returns the result of a line as text: bytes in hex, or the class name of what it throws. */
    private static String run(Path caller, int line, Workspace release) throws ReflectiveOperationException {
        try {
            Object result = new Workspace(caller)
                    .with(release)
                    .classLoader()
                    .loadClass("shop.Caller")
                    .getMethod("line" + line)
                    .invoke(null);
            return result instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(result);
        } catch (InvocationTargetException e) {
            return e.getCause().getClass().getSimpleName();
        }
    }
}
