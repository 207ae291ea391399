package dev.wirecord.properties;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.properties.Checkout.Build;
import dev.wirecord.properties.DeclarationSource.Identity;
import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.properties.JavaType.TimeAdapter;
import dev.wirecord.properties.JavaType.Union;
import dev.wirecord.properties.JavaType.Wrapper;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiling edit after edit over old classes gives the codecs, provider, lock and export of a clean build. */
@Tag("slow")
class RebuildTest {

    private static final int CASES = 3;
    private static final int EDITS_PER_CASE = 6;
    private static final int MESSAGES = 2;
    private static final String IMPORTING_PACKAGE = Project.APP + "gate/package-info.java";

    private final JavaCompiler javac = ToolProvider.getSystemJavaCompiler();

    @TempDir
    private Path directory;

    /** A message whose types each have their own file, so that a build can compile them without it. */
    private static final class Message {

        private final boolean hasClasses;
        private final boolean isByName;
        private final RandomEdits edits;
        private Declaration accepted;
        private Declaration edited;

        Message(Case each, String packageName) {
            hasClasses = each.oneIn(3);
            edits = hasClasses
                    ? RandomEdits.forClasses(each.random(), packageName)
                    : new RandomEdits(each.random(), packageName);
            accepted = edits.plan(List.of()).first();
            edited = accepted;
            isByName = accepted.isEvent() && each.oneIn(2);
        }

        Declaration declaration() {
            Declaration declared = isByName && edited.isEvent() ? ByName.declared(edited) : edited;
            return new Declaration(
                    (Struct) declared.body().map(RebuildTest::toTopLevel),
                    declared.apiKey(),
                    declared.versions(),
                    declared.flexible(),
                    declared.isEvent(),
                    declared.isDraft());
        }

        DeclarationSource source() {
            return new DeclarationSource(declaration(), hasClasses, isByName ? Identity.FIELD_NAME : Identity.POSITION);
        }
    }

    @Test
    void aRebuildEqualsACleanBuild() {
        Cases.check(CASES, each -> {
            List<Message> messages = IntStream.range(0, MESSAGES)
                    .mapToObj(i -> new Message(each, "p" + i))
                    .toList();
            boolean hasStructAnnotations = each.oneIn(2);
            int gateFields = each.oneIn(2) ? 1 : 0;
            Checkout dirty = new Checkout(directory, List.of());
            Project previous = Project.of(List.of());
            Set<String> stale = new TreeSet<>();
            StringBuilder history = new StringBuilder();
            for (int step = 0; step <= EDITS_PER_CASE; step++) {
                if (step > 0 && gateFields > 0 && each.oneIn(4)) {
                    gateFields++;
                    stale.add(IMPORTING_PACKAGE);
                } else if (step > 0 && !each.oneIn(5)) {
                    Message message = each.of(messages);
                    message.edited = message.edits
                            .next(message.accepted, message.accepted)
                            .declaration();
                }
                Project project = project(messages, hasStructAnnotations, gateFields);
                List<String> sources = project.paths(Project.APP);
                for (String deleted : previous.paths(Project.APP)) {
                    if (!sources.contains(deleted)) {
                        dirty.delete(deleted);
                    }
                }
                // A build tool compiles the changed files, those that have not compiled yet, and possibly others.
                stale.addAll(project.without(previous).paths(Project.APP));
                stale.retainAll(sources);
                if (stale.isEmpty() || each.oneIn(4)) {
                    stale.addAll(each.oneIn(3) ? sources : List.of(each.of(sources)));
                }
                history.append("=== compiling " + stale + "\n" + project.without(previous));
                each.input("the builds", history.toString());
                if (buildBoth(project, dirty, stale, messages, each)) {
                    stale.clear();
                    messages.forEach(message -> message.accepted = message.edited);
                } else {

                    messages.forEach(message -> message.edited = message.accepted);
                }
                previous = project;
            }
        });
    }

    /** Compiles the stale files over the old classes and all files into a new directory, and returns whether that succeeds. */
    private boolean buildBoth(Project project, Checkout dirty, Set<String> stale, List<Message> messages, Case each)
            throws IOException, ReflectiveOperationException {
        Checkout clean = new Checkout(directory, List.of());
        clean.write(project.with(Project.LOCK, dirty.lock()));
        dirty.write(project);
        Build expected = compile(clean, project.paths(Project.APP));
        Build actual = compile(dirty, List.copyOf(stale));
        if (actual.log().contains("[SchemaClassesStale]")) {
            assertTrue(stale.contains(IMPORTING_PACKAGE), actual.log());
            // The error advises a clean build, which may reject another edit.
            dirty.clean();
            stale.addAll(project.paths(Project.APP));
            actual = compile(dirty, List.copyOf(stale));
        }

        assertEquals(
                expected.isSuccessful(),
                actual.isSuccessful(),
                "clean:\n" + expected.log() + "dirty:\n" + actual.log());
        assertTrue(!(expected.log() + actual.log()).contains("[InternalError]"), expected.log() + actual.log());
        assertTrue(expected.isSuccessful() || !dirty.lock().isEmpty(), "the first build fails:\n" + expected.log());
        assertEquals(clean.lock(), dirty.lock());
        if (expected.isSuccessful()) {
            assertEquals(clean.provider(), dirty.provider());
            assertEquals(clean.exports(), dirty.exports());
            long seed = each.random().nextLong();
            assertEquals(codecs(clean, expected, messages, seed), codecs(dirty, expected, messages, seed));
        }
        return expected.isSuccessful();
    }

    private Build compile(Checkout checkout, List<String> sources) throws IOException {
        try (StandardJavaFileManager files = javac.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
            return checkout.compile(javac, files, sources);
        }
    }

    /** Returns the schema of each message, and the bytes of random values. */
    private static List<Object> codecs(Checkout checkout, Build clean, List<Message> messages, long seed)
            throws IOException, ReflectiveOperationException {
        List<Object> codecs = new ArrayList<>();
        try (URLClassLoader loader = checkout.load(List.of())) {
            CodecRegistry registry = CodecRegistry.load(loader);
            for (String name : clean.messages()) {
                codecs.add(registry.codec(loader.loadClass(name)).schema());
            }
            for (Message message : messages) {
                Declaration declaration = message.declaration();
                MessageCodec<?> codec = registry.codec(declaration.body().name().load(loader));
                codecs.add(DeclarationsTest.encodings(codec, declaration, loader, seed));
            }
        }
        return codecs;
    }

    private static Project project(List<Message> messages, boolean hasStructAnnotations, int gateFields) {
        Project project = Project.of(messages.stream().map(Message::source).toList());
        for (String path : hasStructAnnotations ? project.paths(Project.APP) : List.<String>of()) {
            project = project.with(
                    path, project.text(path).replaceFirst("(?m)^(?=public record Type\\d+\\(\n)", "@KafkaStruct "));
        }
        if (gateFields == 0) {
            return project;
        }
        String fields = IntStream.range(0, gateFields).mapToObj("""
            { "name": "Lane%1$d", "type": "uint16", "versions": "0+", "tag": %1$d, "taggedVersions": "0+" }
            """::formatted).collect(Collectors.joining(","));
        return project.with(IMPORTING_PACKAGE, "@dev.wirecord.annotation.KafkaSchemas package gate;")
                .with(Project.SCHEMAS + "Gate.json", """
                    { "type": "data", "name": "Gate", "validVersions": "0", "flexibleVersions": "0+", "fields": [
                      { "name": "Cars", "type": "[]Car", "versions": "0+", "fields": [%s] } ] }
                    """.formatted(fields));
    }

    private static JavaType toTopLevel(JavaType type) {
        if (!(type instanceof JavaType.Declared declared)) {
            return type;
        }
        String packageName = declared.name().packageName();
        // The export needs messages with different names.
        String simpleName = declared.name().simpleName().replace("Message", "Message_" + packageName);
        ClassName name = new ClassName(declared.name().location(), packageName, List.of(simpleName));
        if (type instanceof Struct struct) {
            return new Struct(name, struct.fields(), struct.retired(), struct.keepsUnknownTags());
        }
        if (type instanceof EnumType known) {
            return new EnumType(name, known.constants(), known.codes(), known.width(), known.hasFallback());
        }
        if (type instanceof Wrapper wrapper) {
            return new Wrapper(name, wrapper.component(), wrapper.inner(), wrapper.isAdapter());
        }
        return type instanceof Union union
                ? new Union(name, union.cases(), union.hasFallback())
                : new TimeAdapter(name, ((TimeAdapter) type).epochMillis());
    }
}
