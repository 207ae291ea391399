package dev.wirecord.properties;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.testing.compile.Compilation;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.schema.FieldSchema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever a schema has as a text is text in the code that is generated, and the same text when that has run. */
@Tag("slow")
class TextsTest {

    private static final int FIELDS = 50;

    @TempDir
    private Path folder;

    @Test
    void defaultsAreTheTextsOfTheSchema() {
        Cases.check(2, each -> {
            ObjectNode schema = new ObjectMapper().createObjectNode();
            schema.put("type", "data")
                    .put("name", "Texts")
                    .put("validVersions", "0")
                    .put("flexibleVersions", "none");
            List<String> texts = Stream.generate(() -> text(each)).limit(FIELDS).toList();
            ArrayNode fields = schema.putArray("fields");
            for (int i = 0; i < FIELDS; i++) {
                fields.addObject()
                        .put("name", "F" + i)
                        .put("type", "string")
                        .put("versions", "0+")
                        .put("default", escaped(texts.get(i)))
                        .put("about", text(each));
            }
            each.input("the schema", schema.toPrettyString());
            Path root = Files.createTempDirectory(folder, "texts");
            new ObjectMapper()
                    .writeValue(
                            Files.createDirectory(root.resolve("p"))
                                    .resolve("Texts.json")
                                    .toFile(),
                            schema);
            MessageCodec<?> codec = codec(Compilations.compile(root, List.of("p")));
            for (int i = 0; i < FIELDS; i++) {
                FieldSchema field = codec.schema().fields().get(i);
                assertEquals(texts.get(i), field.scalarDefault());
            }
        });
    }

    /** The default {@code null} is none, and half a character has no bytes. */
    private static String text(Case each) {
        String text = ChangedText.any(each.random()).replace("\ud800", "");
        return text.equals("null") ? "" : text;
    }

    /** As it stands between quotes in Java, which is where Kafka's generator puts a default. */
    private static String escaped(String text) {
        return text.replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("\n", "\\n")
                .replace("\r", "\\r");
    }

    private static MessageCodec<?> codec(Compilation compilation) throws Exception {
        assertEquals(
                Compilation.Status.SUCCESS,
                compilation.status(),
                () -> compilation.diagnostics().toString());
        Map<String, byte[]> classes = new HashMap<>();
        for (JavaFileObject file : compilation.generatedFiles()) {
            if (file.getKind() == JavaFileObject.Kind.CLASS) {
                classes.put(
                        file.getName()
                                .replaceAll("^/CLASS_OUTPUT/|\\.class$", "")
                                .replace('/', '.'),
                        read(file));
            }
        }
        ClassLoader loader = new ClassLoader(TextsTest.class.getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                byte[] bytes = classes.get(name);
                if (bytes == null) {
                    throw new ClassNotFoundException(name);
                }
                return defineClass(name, bytes, 0, bytes.length);
            }
        };
        String provider = classes.keySet().stream()
                .filter(name -> name.endsWith("CodecProvider"))
                .findFirst()
                .orElseThrow();
        return ((CodecProvider) loader.loadClass(provider).getConstructor().newInstance()).codec(0);
    }

    private static byte[] read(JavaFileObject file) throws IOException {
        try (InputStream in = file.openInputStream()) {
            return in.readAllBytes();
        }
    }
}
