package dev.wirecord.processor.declaration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.schema.MessageSchema;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.eclipse.jdt.internal.compiler.tool.EclipseCompiler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Expects the text that javadoc shows for a Markdown comment, as JEP 467 and CommonMark specify it. */
class MarkdownDocsTest {

    private static ParamDocs parse(String markdown) {
        return ParamDocs.parse(MarkdownDocs.toJavadoc(markdown), _ -> Optional.empty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a `Map<String, List<Integer>>`                | a Map<String, List<Integer>>
            if `a<b && c>d`, or a < b & c                 | if a<b && c>d, or a < b & c
            `&lt;` is &lt;, and \\<b> is no element       | &lt; is <, and <b> is no element
            ``a ` b`` and `$1 \\d`                        | a ` b and $1 \\d
            see <https://example.org/a_b_?x=1&y=2>        | see https://example.org/a_b_?x=1&y=2
            **never** *null*, as in max_batch_size * 2    | never null, as in max_batch_size * 2
            the [guide](https://example.org/guide)        | the guide
            an [Instant] or [java.time.Duration]          | an Instant or Duration
            [the `List<T>`][java.util.List] of [#id()]    | the List<T> of id()
            grid[X][Y], `[Instant]`, [0, 1] and [KIP-848] | grid[X][Y], [Instant], [0, 1] and [KIP-848]
            {@code a < *b* && [C]} and {@link Order it}   | a < *b* && [C] and it
            `{@code <T>}`, `{@` and `}`                   | {@code <T>}, {@ and }
            """)
    void keepsTheText(String markdown, String expected) {
        ParamDocs docs = parse(markdown + "\n@param id " + markdown);

        assertEquals(expected, docs.description());
        assertEquals(expected, docs.param("id"));
    }

    @Test
    void markdownDoesNotPairAcrossTags() {
        ParamDocs docs = parse("""
                Scales x*y pictures.
                @param pixels width*height, in `px
                @param bytes pixels*depth, in `B
                @see "a*b"
                """);

        assertEquals("Scales x*y pictures.", docs.description());
        assertEquals("width*height, in `px", docs.param("pixels"));
        assertEquals("pixels*depth, in `B", docs.param("bytes"));
    }

    @Test
    void anAnnotationInACodeBlockIsNoTag() {
        ParamDocs docs = parse("""
                # Routes

                ```java
                @Bean
                List<Route> routes() {}
                ```

                    @Indented

                - one
                - two

                @param topic the topic,
                    or null
                @param weight the weight
                """);

        assertEquals("Routes\n\n@Bean\nList<Route> routes() {}\n\n@Indented\n\n- one\n- two", docs.description());
        assertEquals("the topic, or null", docs.param("topic"));
        assertEquals("the weight", docs.param("weight"));
    }

    static Stream<JavaCompiler> compilers() {
        return Stream.of(ToolProvider.getSystemJavaCompiler(), new EclipseCompiler());
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void theTextReachesTheSchemaAndTheBuilder(JavaCompiler compiler, @TempDir Path directory) throws Exception {
        Path source = Files.writeString(directory.resolve("Route.java"), """
                /// Replaces a `Map<String, List<Integer>>`.
                ///
                /// ```java
                /// @Bean /* one */
                /// ```
                ///
                /// @param topic the topic, as `<tenant>.<name>`
                @dev.wirecord.annotation.KafkaEvent(byName = false)
                public record Route(String topic, Target target) {
                    public static class Target {
                        /// A `Set<String>` as text.
                        public String hosts;
                    }
                }
                """);
        StringWriter log = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
            files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(directory));
            files.setLocationFromPaths(StandardLocation.SOURCE_OUTPUT, List.of(directory));
            files.setLocation(StandardLocation.CLASS_PATH, Compilations.classPath());
            JavaCompiler.CompilationTask task = compiler.getTask(
                    log,
                    files,
                    null,
                    List.of("-source", "25", "-target", "25", Compilations.NO_LOCK),
                    null,
                    files.getJavaFileObjects(source));
            task.setProcessors(Compilations.processors());
            assertTrue(task.call(), log::toString);
        }

        ClassLoader loader = new Workspace(directory).classLoader();
        MessageSchema schema =
                CodecRegistry.load(loader).codec(loader.loadClass("Route")).schema();
        assertTrue(
                schema.about().startsWith("Replaces a Map<String, List<Integer>>.\n\n@Bean /* one */"), schema.about());
        String topic = schema.fields().getFirst().about();
        assertTrue(topic.startsWith("the topic, as <tenant>.<name>"), topic);
        String hosts = schema.fields().getLast().struct().fields().getFirst().about();
        assertTrue(hosts.startsWith("A Set<String> as text."), hosts);
        String builder = Files.readString(directory.resolve("RouteBuilder.java"));
        assertTrue(builder.contains("as &lt;tenant&gt;.&lt;name&gt;"), builder);
    }
}
