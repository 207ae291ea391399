package dev.wirecord.processor.problem;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.Folders;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaCompiler.CompilationTask;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/**
 * A folder of {@code problems}. All of its sources are compiled together; a file {@code options} has a compiler option in
 * each line, in which <code>${folder}</code> is the folder, <code>${modules}</code> where our modules are, and
 * <code>${tests}</code> the same with the test classes.
 *
 * @param path where it is
 */
record ProblemFolder(Path path) {

    static Stream<ProblemFolder> all() {
        return Folders.in("problems").stream().map(ProblemFolder::new);
    }

    /** The id of the problem that the folder shows. */
    String id() {
        return path.getFileName().toString();
    }

    /** The sources, also those of packages in folders of their own. */
    List<Path> inputs() {
        return files().stream()
                .filter(file -> file.toString().endsWith(".java"))
                .toList();
    }

    /** Returns all files, at any depth. */
    List<Path> files() {
        try (Stream<Path> files = Files.walk(path)) {
            return files.filter(Files::isRegularFile)
                    .sorted(Comparator.comparing(Folders::withSlashes))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What the comments of the inputs ask for, sorted. */
    List<String> expected() {
        List<String> expected = new ArrayList<>();
        inputs().forEach(input -> expected.addAll(Expectation.in(input, Folders.text(input))));
        return expected.stream().sorted().toList();
    }

    /** What a compiler says, sorted. Its output goes to a folder that is thrown away. */
    List<String> given(JavaCompiler compiler) {
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(diagnostics, Locale.ROOT, UTF_8)) {
            return given(compiler, files, diagnostics);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Compiles with a shared file manager, unless the folder has an option that could change its state. */
    List<String> given(JavaCompiler compiler, StandardJavaFileManager shared) {
        boolean canShare =
                options().stream().allMatch(option -> option.startsWith("-A") || option.startsWith("-Xlint"));
        return canShare ? given(compiler, shared, new DiagnosticCollector<>()) : given(compiler);
    }

    private List<String> given(
            JavaCompiler compiler, StandardJavaFileManager files, DiagnosticCollector<JavaFileObject> diagnostics) {
        Path output = temporaryFolder();
        try {
            files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(output));
            files.setLocationFromPaths(StandardLocation.SOURCE_OUTPUT, List.of(output));
            files.setLocation(StandardLocation.CLASS_PATH, Compilations.classPathWithJspecify());
            CompilationTask task = compiler.getTask(
                    Writer.nullWriter(),
                    files,
                    diagnostics,
                    options(),
                    null,
                    files.getJavaFileObjectsFromPaths(inputs()));
            task.setProcessors(Compilations.processors());
            task.call();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            delete(output);
        }
        return diagnostics.getDiagnostics().stream()
                .map(Expectation::of)
                .sorted()
                .toList();
    }

    private static Path temporaryFolder() {
        try {
            // javac fails if the output of several modules is behind a symbolic link, as temporary files are on macOS.
            return Files.createTempDirectory("problem").toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            // What is in a folder goes before it.
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The compiler's options: all lint, and those of the folder. */
    List<String> options() {
        List<String> options = new ArrayList<>(List.of("-Xlint:all"));
        Path file = path.resolve("options");
        if (Files.exists(file)) {
            // As a user's options would: relative to where the compiler runs, and with slashes on every system.
            String here = Folders.withSlashes(path);
            Folders.text(file)
                    .lines()
                    .map(option -> option.replace("${folder}", here)
                            .replace("${modules}", modules())
                            .replace("${tests}", modules() + File.pathSeparator + "target/test-classes"))
                    .forEach(options::add);
        }
        return options;
    }

    static String modules() {
        return Compilations.joined(Compilations.classPath());
    }
}
