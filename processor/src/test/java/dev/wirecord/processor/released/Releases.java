package dev.wirecord.processor.released;

import static java.lang.reflect.Modifier.isPublic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.processor.fixture.Folders;
import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Imports successive releases of some schemas, and runs programs of one release on another. */
final class Releases {

    private final Path root;
    private final List<Workspace> libraries = new ArrayList<>();
    private final List<String> options = new ArrayList<>();
    private String attributes = "";
    private String log = "";
    private int programs;

    Releases(Path root) {
        this.root = root;
    }

    /**
     * Returns a schema. A field is its name, type and versions, then more attributes in JSON with single quotes, or the
     * result of {@link #struct}.
     *
     * @param head the name, type and versions of the message, then more attributes
     */
    static String message(String head, String... fields) {
        String flexible = head.contains("flexibleVersions") ? "" : ", 'flexibleVersions': 'none'";
        return object(head, "validVersions", flexible + ", 'fields': " + list(fields))
                .replace('\'', '"');
    }

    /** Returns a field that describes its struct. */
    static String struct(String head, String... fields) {
        return head + " 'fields': " + list(fields);
    }

    /** Returns the attribute that describes one common struct. */
    static String common(String name, String... fields) {
        return " 'commonStructs': [{'name': '" + name + "', 'versions': '0+', 'fields': " + list(fields) + "}]";
    }

    private static String list(String... fields) {
        return Stream.of(fields)
                .map(field -> object(field, "versions", ""))
                .toList()
                .toString();
    }

    private static String object(String text, String versions, String more) {
        String[] words = text.split(" ", 4);
        return "{'name': '%s', 'type': '%s', '%s': '%s'%s%s}"
                .formatted(words[0], words[1], versions, words[2], words.length > 3 ? ", " + words[3] : "", more);
    }

    Releases withAttributes(String annotationAttributes) {
        attributes = annotationAttributes;
        return this;
    }

    Releases withOption(String option) {
        options.add(option);
        return this;
    }

    /** Compiles the next release, and checks that it has every public member of all earlier ones. */
    Releases release(String... schemas) throws IOException {
        // From 9, because 1.10 must sort after 1.9.
        String version = "1." + (9 + libraries.size());
        Path directory = Files.createDirectories(root.resolve("schemas-" + version));
        for (String schema : schemas) {
            Files.writeString(directory.resolve(schema.split("\"", -1)[3] + ".json"), schema);
        }
        Path released = Files.createDirectories(root.resolve("released"));
        Workspace library = new Workspace(Files.createDirectories(classes(libraries.size())))
                .withOption("-Awirecord.schemas=" + directory)
                .withOption("-Awirecord.schemas.released=" + released);
        options.forEach(library::withOption);
        log = library.compile(JavaFileObjects.forSourceString(
                "org.example.package-info",
                "@dev.wirecord.annotation.KafkaSchemas(" + attributes + ") package org.example;"));
        assertFalse(log.contains("error") || log.contains("warning"), log);
        libraries.add(library);
        Files.move(directory, released.resolve(version));
        if (attributes.isEmpty() && libraries.size() > 1) {
            Set<String> lost = members(libraries.size() - 2);
            lost.removeAll(members(libraries.size() - 1));
            assertEquals(Set.of(), lost);
        }
        return this;
    }

    /** Edits the released copy of a schema in the first release. */
    Releases editFirstRelease(String name, String from, String to) throws IOException {
        Path file = root.resolve("released/1.9/" + name + ".json");
        assertTrue(Files.readString(file).contains(from), Files.readString(file));
        Files.writeString(file, Files.readString(file).replace(from, to));
        return this;
    }

    /** Returns the ids of the notes that the last release was compiled with. */
    List<String> notes() {
        return Pattern.compile("\\[(\\w+)] ")
                .matcher(log)
                .results()
                .map(id -> id.group(1))
                .toList();
    }

    CodecRegistry registry() {
        return CodecRegistry.load(libraries.get(libraries.size() - 1).classLoader());
    }

    /** Evaluates an expression of the last release's API. */
    String run(String expression) throws Exception {
        return run(libraries.size() - 1, expression);
    }

    /** Evaluates an expression on the last release: compiled against an earlier one, and compiled again. */
    String run(int release, String expression) throws Exception {
        String result = runCompiled(release, expression);
        if (release < libraries.size() - 1) {
            assertEquals(result, runCompiled(libraries.size() - 1, expression), "after recompiling");
        }
        return result;
    }

    private String runCompiled(int release, String expression) throws Exception {
        Path classes = Files.createDirectories(root.resolve("program-" + programs++));
        String output = new Workspace(classes)
                .with(libraries.get(release))
                .compile(JavaFileObjects.forSourceString("Program", """
                import dev.wirecord.codec.*;
                import dev.wirecord.type.*;
                import java.util.*;
                import org.example.*;

                public class Program implements java.util.concurrent.Callable<Object> {
                    static <T> String hex(MessageCodec<T> codec, int version, T value) {
                        return HexFormat.of().formatHex(codec.at(version).encode(value));
                    }

                    static <T> T read(MessageCodec<T> codec, int version, String hex) {
                        return codec.at(version).decode(HexFormat.of().parseHex(hex));
                    }

                    public Object call() {
                        try {
                            return %s;
                        } catch (RuntimeException e) {
                            return e.getMessage();
                        }
                    }
                }
                """.formatted(expression)));
        assertFalse(output.contains("error"), output);
        ClassLoader loader =
                new Workspace(classes).with(libraries.get(libraries.size() - 1)).classLoader();
        return String.valueOf(
                ((Callable<?>) loader.loadClass("Program").getConstructor().newInstance()).call());
    }

    private Path classes(int release) {
        return root.resolve("classes-" + release);
    }

    private Set<String> members(int release) throws IOException {
        Set<String> members = new TreeSet<>();
        ClassLoader loader = libraries.get(release).classLoader();
        for (Path file : Folders.files(classes(release).resolve("org/example"))) {
            String name = file.getFileName().toString();
            if (name.endsWith(".class") && !name.endsWith("CodecProvider.class")) {
                try {
                    Class<?> type = loader.loadClass("org.example." + name.replace(".class", ""));
                    if (isPublic(type.getModifiers())) {
                        members.add(type + " " + type.getGenericSuperclass() + List.of(type.getGenericInterfaces()));
                        Stream.concat(Stream.of(type.getConstructors()), Stream.of(type.getMethods()))
                                .forEach(member -> members.add(member.toGenericString()));
                    }
                } catch (ClassNotFoundException e) {
                    throw new IOException(e);
                }
            }
        }
        return members;
    }
}
