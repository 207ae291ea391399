package dev.wirecord.samples.manual;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;
import javax.annotation.processing.Processor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the tables of annotations.md with the annotations and the processor. */
class AnnotationsPageTest {

    private final Page page = Page.read("reference/annotations.md");

    @TempDir
    Path directory;

    static List<Class<?>> annotations() throws IOException, ClassNotFoundException {
        List<Class<?>> types = new ArrayList<>();
        Path sources = Repository.path("annotations/src/main/java/dev/wirecord/annotation");
        try (DirectoryStream<Path> files = Files.newDirectoryStream(sources, "*.java")) {
            for (Path file : files) {
                String name = file.getFileName().toString().replace(".java", "");
                if (!name.equals("package-info")) {
                    types.add(Class.forName("dev.wirecord.annotation." + name));
                }
            }
        }
        return types.stream().filter(Class::isAnnotation).toList();
    }

    @ParameterizedTest
    @MethodSource("annotations")
    void everyAttributeIsListed(Class<?> annotation) {
        Set<String> declared =
                Stream.of(annotation.getDeclaredMethods()).map(Method::getName).collect(toSet());

        assertEquals(
                List.of(declared),
                page.section("Overview").rows().stream()
                        .filter(row -> row.get(0).equals("`@" + annotation.getSimpleName() + "`"))
                        .map(row -> Set.copyOf(Page.code(row.get(2))))
                        .toList());
    }

    @Test
    void everyProcessorOptionIsListed() {
        Set<String> supported = ServiceLoader.load(Processor.class).stream()
                .filter(provider -> provider.type().getName().startsWith("dev.wirecord."))
                .flatMap(provider -> provider.get().getSupportedOptions().stream())
                .collect(toSet());

        assertEquals(
                supported,
                page.section("Processor options").rows().stream()
                        .flatMap(row -> Page.code(row.get(0)).stream())
                        .collect(toSet()));
    }

    @Test
    void javaTypesHaveTheListedKafkaTypes() throws Exception {
        List<String> components = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (List<String> row : page.section("Type mapping").rows()) {
            for (String type : Page.code(row.get(0))) {
                components.add(type + " field" + components.size());
                expected.add(Page.code(row.get(1)).get(0));
            }
        }

        assertEquals(
                expected,
                compile(components).fields().stream()
                        .map(field -> (field.nullable().isNone() ? "" : "nullable ") + describe(field.type()))
                        .toList());
    }

    @Test
    void listedDefaultsCompile() throws IOException {
        List<String> components = new ArrayList<>();
        for (List<String> row : page.section("Default values").rows()) {
            for (String type : Page.code(row.get(0))) {
                for (String value : Page.code(row.get(1))) {
                    components.add("@KafkaField(defaultValue = " + value + ") " + type + " field" + components.size());
                }
            }
        }

        assertEquals(List.of(), compile(components).diagnostics());
    }

    @Test
    void suppressionOnAComponentHidesWarningsButNotErrors() throws IOException {
        String unused = "@KafkaField(versions = \"none\") int field";
        String suppress = "@SuppressWarnings(\"wirecord\") ";

        assertEquals(
                List.of("WARNING VersionsNever"),
                CompiledMessage.of(directory, unused).diagnostics());
        assertEquals(List.of(), CompiledMessage.of(directory, suppress + unused).diagnostics());
        assertEquals(
                List.of("ERROR UnsupportedType"),
                CompiledMessage.of(directory, suppress + "char field").diagnostics());
    }

    private CompiledMessage compile(List<String> components) throws IOException {
        assertFalse(components.isEmpty(), "the table has no examples");
        return CompiledMessage.of(directory, components.toArray(String[]::new));
    }

    private static String describe(FieldType type) {
        if (type instanceof StructSchema struct) {
            return struct.fields().stream()
                    .map(field -> field.name() + " " + describe(field.type()))
                    .collect(joining(", ", "struct {", "}"));
        }
        return type instanceof ArrayType array ? "[]" + describe(array.element()) : type.kafkaName();
    }
}
