package dev.wirecord.properties;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.properties.ClassName.Location;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;

/** Compiles declarations into two jars: first their library types without the processor, then the rest with it. */
final class CompiledDeclarations {

    /** The generated provider. Only one in the unnamed package can list a message in that package. */
    private static final String PROVIDER = "AllCodecs";

    static final String PROVIDER_OPTION = "-Awirecord.provider=" + PROVIDER;

    private static final String LIBRARY_JAR = "library.jar";
    private static final String CLASS_OUTPUT = "/CLASS_OUTPUT/";

    private CompiledDeclarations() {}

    /** Compiles declarations as records, like {@link #compileLocked}. */
    static URLClassLoader compile(List<Declaration> declarations, Path folder) throws IOException {
        return compileLocked(declarations.stream().map(DeclarationSource::new).toList(), folder);
    }

    /**
     * Compiles under a new wire lock, and asserts that a second build accepts that lock and leaves it unchanged. Returns a
     * loader for the classes, whose jars are in a new directory within {@code folder}.
     *
     * @throws AssertionError if there is an error or a warning
     */
    static URLClassLoader compileLocked(List<DeclarationSource> sources, Path folder) throws IOException {
        Path directory = Files.createTempDirectory(folder, "jars");
        Path lock = directory.resolve("wire.lock");
        String lockOption = "-Awirecord.lock=" + lock;
        URLClassLoader loader = compileInto(directory, sources, PROVIDER_OPTION, lockOption);
        String written = Files.readString(lock);

        Compilation second = Compilations.compile(
                directory.resolve(LIBRARY_JAR),
                files(sources, /* isLibrary= */ false),
                PROVIDER_OPTION,
                lockOption,
                "-proc:only");

        assertSucceeded(second);
        assertEquals(
                List.of(),
                second.notes().stream()
                        .map(Object::toString)
                        .filter(note -> note.contains("[Lock"))
                        .toList());
        assertEquals(written, Files.readString(lock));
        return loader;
    }

    static URLClassLoader compileSources(List<DeclarationSource> sources, Path folder, String... options)
            throws IOException {
        return compileInto(Files.createTempDirectory(folder, "jars"), sources, options);
    }

    private static URLClassLoader compileInto(Path directory, List<DeclarationSource> sources, String... options)
            throws IOException {
        List<JavaFileObject> library = files(sources, /* isLibrary= */ true);
        // javac needs at least one source file.
        library.add(JavaFileObjects.forSourceString("Empty", "class Empty {}"));
        Path libraryJar = jar(Compilations.compileLibrary(library), directory.resolve(LIBRARY_JAR));
        Path programJar = jar(
                Compilations.compile(libraryJar, files(sources, /* isLibrary= */ false), options),
                directory.resolve("program.jar"));
        return new URLClassLoader(
                new URL[] {libraryJar.toUri().toURL(), programJar.toUri().toURL()},
                CompiledDeclarations.class.getClassLoader());
    }

    private static List<JavaFileObject> files(List<DeclarationSource> sources, boolean isLibrary) {
        List<JavaFileObject> files = new ArrayList<>();
        for (DeclarationSource source : sources) {
            source.files().forEach((name, text) -> {
                if ((name.location() == Location.LIBRARY) == isLibrary) {
                    files.add(JavaFileObjects.forSourceString(name.canonicalName(), text));
                }
            });
        }
        return files;
    }

    /** Returns the codec that the generated provider lists for the declaration. */
    static MessageCodec<?> codec(Declaration declaration, ClassLoader loader) throws ReflectiveOperationException {
        CodecProvider provider =
                (CodecProvider) loader.loadClass(PROVIDER).getConstructor().newInstance();
        Class<?> record = declaration.body().name().load(loader);
        return IntStream.range(0, provider.entries().size())
                .mapToObj(provider::codec)
                .filter(codec -> codec.recordType() == record)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Writes the class output to {@code jar}, and returns that path.
     *
     * @throws AssertionError if the compilation failed
     */
    static Path jar(Compilation compilation, Path jar) throws IOException {
        assertSucceeded(compilation);
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (JavaFileObject file : compilation.generatedFiles()) {
                String path = file.toUri().getPath();
                if (path.startsWith(CLASS_OUTPUT)) {
                    out.putNextEntry(new ZipEntry(path.substring(CLASS_OUTPUT.length())));
                    try (InputStream in = file.openInputStream()) {
                        in.transferTo(out);
                    }
                }
            }
        }
        return jar;
    }

    private static void assertSucceeded(Compilation compilation) {
        if (compilation.status() == Compilation.Status.FAILURE) {
            throw new AssertionError(compilation.diagnostics().stream()
                    .filter(diagnostic -> diagnostic.getKind() != Diagnostic.Kind.NOTE)
                    .limit(5)
                    .map(Object::toString)
                    .collect(Collectors.joining("\n")));
        }
    }
}
