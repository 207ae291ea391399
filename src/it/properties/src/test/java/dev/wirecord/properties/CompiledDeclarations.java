package dev.wirecord.properties;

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
import javax.tools.JavaFileObject;

/** Compiles declarations into two jars: first their library types without the processor, then the rest with it. */
final class CompiledDeclarations {

    /** The generated provider. Only one in the unnamed package can list a message in that package. */
    private static final String PROVIDER = "AllCodecs";

    static final String PROVIDER_OPTION = "-Awirecord.provider=" + PROVIDER;

    private static final String CLASS_OUTPUT = "/CLASS_OUTPUT/";

    private CompiledDeclarations() {}

    /**
     * Returns a loader for the classes, whose jars are in a new directory within {@code folder}.
     *
     * @throws AssertionError if there is an error or a warning
     */
    static URLClassLoader compile(List<Declaration> declarations, Path folder) throws IOException {
        return compileSources(declarations.stream().map(DeclarationSource::new).toList(), folder, PROVIDER_OPTION);
    }

    /** Compiles events with classes, under a new wire lock, without which they would get a warning. */
    static URLClassLoader compileClasses(List<DeclarationSource> sources, Path folder) throws IOException {
        Path lock = Files.createTempDirectory(folder, "lock").resolve("wire.lock");
        return compileSources(sources, folder, PROVIDER_OPTION, "-Awirecord.lock=" + lock);
    }

    static URLClassLoader compileSources(List<DeclarationSource> sources, Path folder, String... options)
            throws IOException {
        // javac needs at least one source file.
        List<JavaFileObject> library =
                new ArrayList<>(List.of(JavaFileObjects.forSourceString("Empty", "class Empty {}")));
        List<JavaFileObject> program = new ArrayList<>();
        for (DeclarationSource source : sources) {
            source.files()
                    .forEach((name, text) -> (name.location() == Location.LIBRARY ? library : program)
                            .add(JavaFileObjects.forSourceString(name.canonicalName(), text)));
        }
        Path directory = Files.createTempDirectory(folder, "jars");
        Path libraryJar = jar(Compilations.compileLibrary(library), directory.resolve("library.jar"));
        Path programJar = jar(Compilations.compile(libraryJar, program, options), directory.resolve("program.jar"));
        return new URLClassLoader(
                new URL[] {libraryJar.toUri().toURL(), programJar.toUri().toURL()},
                CompiledDeclarations.class.getClassLoader());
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
        if (compilation.status() == Compilation.Status.FAILURE) {
            throw new AssertionError(compilation.diagnostics().stream()
                    .limit(5)
                    .map(Object::toString)
                    .collect(Collectors.joining("\n")));
        }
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
}
