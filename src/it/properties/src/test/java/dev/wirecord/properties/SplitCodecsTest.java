package dev.wirecord.properties;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.processor.emit.SplitCodecs;
import dev.wirecord.serde.DryRunSerializer;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers what the split codecs of {@link DeclarationsTest} reach only with some seeds, or not at all. */
@Tag("slow")
class SplitCodecsTest {

    @TempDir
    private Path directory;

    @Test
    void aSealedTypeWithAFallbackPassesTheReferenceVersionToItsCases() throws Exception {
        String source = """
                @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
                public record Order(Card card, @KafkaField(versions = "1+") List<Method> others) {
                    public sealed interface Method {}
                    @KafkaUnknown public record Unknown(TaggedFields fields) implements Method {}
                    @KafkaCode(0)
                    public record Card(@KafkaField(versions = "1+", ignorable = true) String holder) implements Method {}
                }
                """;

        assertThat(compileSplit(source)).succeededWithoutWarnings();
    }

    @Test
    void aCodecWithAMapRepairsObscuredNames() throws Exception {
        String source = """
                @KafkaEvent(byName = false)
                public class Order {
                    public Map<String, String> labels;
                    private String TaggedFields;
                    private TaggedFields unknown;
                    public String getTaggedFields() { return TaggedFields; }
                    public void setTaggedFields(String text) { TaggedFields = text; }
                    public TaggedFields getUnknown() { return unknown; }
                    public void setUnknown(TaggedFields fields) { unknown = fields; }
                }
                """;

        assertThat(compileSplit(source)).succeededWithoutWarnings();
    }

    @Test
    void aDryRunNamesTheSetterThatThrows() throws Exception {
        Compilation compilation = compileSplit("""
                @KafkaEvent(byName = true)
                public class Order {
                    private String email = "none";
                    public String getEmail() { return email; }
                    public void setEmail(String email) { throw new IllegalStateException(); }
                }
                """);
        URL jar = CompiledDeclarations.jar(compilation, directory.resolve("shop.jar"))
                .toUri()
                .toURL();

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {jar}, getClass().getClassLoader())) {
            assertEquals(
                    List.of("Order cannot be read back: IllegalStateException in shop.Order.setEmail"),
                    dryRun(loader.loadClass("shop.Order")));
        }
    }

    private static <T> List<String> dryRun(Class<T> type) throws ReflectiveOperationException {
        try (DryRunSerializer<T> dryRun =
                DryRunSerializer.of(type, (topic, value) -> "{\"email\":\"none\"}".getBytes(UTF_8))) {
            dryRun.serialize("orders", type.getConstructor().newInstance());
            return List.copyOf(dryRun.findings());
        }
    }

    private Compilation compileSplit(String declaration) throws Exception {
        String source =
                "package shop; import dev.wirecord.annotation.*; import dev.wirecord.type.*; import java.util.*;\n"
                        + declaration;
        Compilation compilation = SplitCodecs.compile(() -> Compilations.compile(
                List.of(JavaFileObjects.forSourceString("shop.Order", source)),
                "-Awirecord.lock=" + directory.resolve("wire.lock")));
        assertThat(compilation)
                .generatedSourceFile("shop.OrderCodec")
                .contentsAsUtf8String()
                .contains("class OrderCodecPart1");
        return compilation;
    }
}
