package dev.wirecord;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.record.Records;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples in Javadoc compile where they are pasted into a class that imports whole packages. */
class JavadocExamplesTest {

    private static final Pattern EXAMPLE = Pattern.compile("<pre>\\{@code\\n(.*?)\\n \\* }</pre>", Pattern.DOTALL);

    /** What examples use without saying where it is from. */
    private static final String READER = """
            import dev.wirecord.codec.*;
            import dev.wirecord.conversation.*;
            import dev.wirecord.frame.*;
            import dev.wirecord.record.*;
            import dev.wirecord.type.*;
            import java.nio.*;
            import java.nio.file.*;
            import java.util.*;

            class Reader {
                Records records;
                RecordBatch batch;
                byte[] key;
                byte[] value;
                CodecRegistry registry;
                Frames frames;
                List<ApiVersionRange> served;
                KafkaRequest<?> request;
                int apiKey;
                int correlationId;
                String clientId;
                Conversation conversation;
                ByteBuffer frame;
                ByteBuffer response;
                Path file;

                void send(ByteBuffer frame) {}

                void paste() throws Exception {
            %s
                }
            }
            """;

    @TempDir
    private Path classes;

    @Test
    void everyExampleCompiles() throws IOException {
        List<String> examples = examples();

        assertTrue(examples.size() >= 3, examples::toString);
        for (String example : examples) {
            assertEquals(List.of(), errors(READER.formatted(example)), example);
        }
    }

    private static List<String> examples() throws IOException {
        List<String> examples = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                EXAMPLE.matcher(Files.readString(file))
                        .results()
                        .forEach(match -> examples.add(match.group(1).replaceAll("(?m)^ \\*", "")));
            }
        }
        return examples;
    }

    private List<String> errors(String source) {
        String runtime = Path.of(URI.create(Records.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toString()))
                .toString();
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        JavaFileObject file =
                new SimpleJavaFileObject(URI.create("string:///Reader.java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return source;
                    }
                };
        ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, found, List.of("-cp", runtime, "-d", classes.toString()), null, List.of(file))
                .call();
        return found.getDiagnostics().stream()
                .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR)
                .map(problem -> problem.getMessage(null))
                .toList();
    }
}
