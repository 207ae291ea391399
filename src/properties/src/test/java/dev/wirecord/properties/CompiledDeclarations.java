package dev.wirecord.properties;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.JavaFileObjects;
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
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.JavaFileObject;

/** Compiles declarations into two jars: first their library types without the processor, then the rest with it. */
final class CompiledDeclarations {

    /** The generated provider. Only one in the unnamed package can list a message in that package. */
    static final String PROVIDER = "AllCodecs";

    private static final String CLASS_OUTPUT = "/CLASS_OUTPUT/";

    private CompiledDeclarations() {}

    /**
     * Returns a loader for the classes, whose jars are in a new directory within {@code folder}.
     *
     * @throws AssertionError if there is an error or a warning
     */
    static URLClassLoader compile(List<Declaration> declarations, Path folder) throws IOException {
        // javac needs at least one source file.
        List<JavaFileObject> library =
                new ArrayList<>(List.of(JavaFileObjects.forSourceString("Empty", "class Empty {}")));
        List<JavaFileObject> program = new ArrayList<>();
        for (Declaration declaration : declarations) {
            new DeclarationSource(declaration)
                    .files()
                    .forEach((name, text) -> (name.location() == Location.LIBRARY ? library : program)
                            .add(JavaFileObjects.forSourceString(name.canonicalName(), text)));
        }
        Path directory = Files.createTempDirectory(folder, "jars");
        Path libraryJar = jar(Compilations.compileLibrary(library), directory.resolve("library.jar"));
        Path programJar = jar(
                Compilations.compile(libraryJar, program, "-Awirecord.provider=" + PROVIDER),
                directory.resolve("program.jar"));
        return new URLClassLoader(
                new URL[] {libraryJar.toUri().toURL(), programJar.toUri().toURL()},
                CompiledDeclarations.class.getClassLoader());
    }

    private static Path jar(Compilation compilation, Path jar) throws IOException {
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
