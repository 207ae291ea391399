package dev.wirecord.processor.incremental;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.palantir.javapoet.ClassName;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.processor.compiler.JavacEnvironment;
import dev.wirecord.processor.compiler.JavacOutcome;
import dev.wirecord.processor.compiler.OutputFileException;
import dev.wirecord.processor.model.StructModel;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;
import javax.tools.StandardLocation;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the messages and structs of a compilation that ends before javac has written all classes. Such a type can have a
 * current class file and old generated classes, and the build tool then does not compile it again.
 *
 * <p>The types are listed in a file that is written before the first class and deleted after the last. File times cannot
 * replace that file, because a copy of correct output can have the same times as the output of a failed compilation.
 */
public final class UnfinishedTypes {

    /** Not in {@code META-INF}, where it would leave empty directories in a module without messages. */
    private static final String FILE = "wirecord-unfinished.txt";

    private final ProcessingEnvironment environment;
    private final ClassOutput output;
    private final Set<String> earlier;
    private final Set<String> added = new TreeSet<>();
    private final @Nullable JavacOutcome outcome;

    /** Reads the types of earlier compilations, and starts to track the current one. */
    public UnfinishedTypes(ProcessingEnvironment environment, ClassOutput output) {
        this.environment = environment;
        this.output = output;
        earlier = read(environment, output);
        Path file = file(environment, output);
        if (file == null) {
            outcome = null;
            return;
        }
        // A compilation without the output directory on its class path cannot process these, so they stay listed.
        List<String> invisible = earlier.stream()
                .filter(name -> output.has(name) && !seesTopLevelType(name))
                .toList();
        outcome = JavacOutcome.listen(JavacEnvironment.unwrap(environment).orElseThrow());
        outcome.beforeFirstClass(() -> append(file));
        outcome.afterLastClass(() -> replace(file, invisible));
    }

    // A nested record itself is also invisible if it was removed, because javac leaves its class file.
    private boolean seesTopLevelType(String name) {
        int dot = name.lastIndexOf('.');
        boolean isNested = dot > 0 && output.has(name.substring(0, dot));
        return isNested
                ? seesTopLevelType(name.substring(0, dot))
                : environment.getElementUtils().getTypeElement(name) != null;
    }

    /** Returns whether an earlier compilation has left unfinished types. */
    static boolean exist(ProcessingEnvironment environment) {
        try {
            // Not through the Filer, because compile-testing reports every requested file as generated.
            return JavacEnvironment.unwrap(environment)
                    .map(javac -> file(javac, new ClassOutput(javac, UnfinishedTypes.class)))
                    .filter(Files::exists)
                    .isPresent();
        } catch (IllegalArgumentException e) {
            // This also runs in modules without messages, where an output location without a path must not fail.
            return false;
        }
    }

    /** Returns the names of the types that earlier compilations have left unfinished. */
    static Set<String> read(ProcessingEnvironment environment, ClassOutput output) {
        Path file = file(environment, output);
        if (file == null || !Files.exists(file)) {
            return Set.of();
        }
        try {
            // Lenient, because a full disk can truncate the file inside a character.
            String text = new String(Files.readAllBytes(file), UTF_8);
            return new TreeSet<>(text.lines().filter(SourceVersion::isName).toList());
        } catch (NoSuchFileException e) {
            // A parallel compilation into the same directory has just finished.
            return Set.of();
        } catch (IOException e) {
            throw OutputFileException.reading(file.toString(), e);
        }
    }

    private static @Nullable Path file(ProcessingEnvironment environment, ClassOutput output) {
        // Eclipse's compiler needs no list, because it writes the generated classes despite errors in other files.
        return JavacEnvironment.unwrap(environment)
                .flatMap(javac -> output.folder())
                .map(folder -> folder.resolve(FILE))
                .orElse(null);
    }

    /** Returns whether an earlier compilation has left the type unfinished. */
    public boolean contains(TypeElement type) {
        return earlier.contains(type.toString());
    }

    /** Returns the names of the unfinished records with {@code @KafkaStruct} that have an old builder. */
    public List<String> structs() {
        return earlier.stream()
                .filter(output::has)
                .map(environment.getElementUtils()::getTypeElement)
                .filter(Objects::nonNull)
                .filter(type -> type.getAnnotation(KafkaStruct.class) != null && hasBuilderClass(type))
                .map(TypeElement::toString)
                .toList();
    }

    // A program may not need a missing builder, and -Xlint:processing warns if its source is replaced.
    private boolean hasBuilderClass(TypeElement struct) {
        return output.has(
                StructModel.generatedName(ClassName.get(struct), "Builder").canonicalName());
    }

    /** Adds the classes of a round to those that javac must write. */
    public void expect(RoundEnvironment round) {
        if (outcome != null) {
            outcome.expect(round);
        }
    }

    /** Adds a type that the next compilation must process again, unless this one writes all classes. */
    public void add(TypeElement type) {
        // The next compilation must not load a record that a processor may generate again: see ImportedRecords.
        if (outcome != null && !contains(type) && !isGenerated(type)) {
            added.add(type.toString());
        }
    }

    private boolean isGenerated(TypeElement type) {
        String source = ClassName.get(type).topLevelClassName().canonicalName().replace('.', '/') + ".java";
        try {
            // Finds the directory through another name, because the Filer rejects a file that it has created.
            File sibling = new File(environment
                    .getFiler()
                    .getResource(StandardLocation.SOURCE_OUTPUT, "", FILE)
                    .toUri());
            return new File(sibling.getParentFile(), source).exists();
        } catch (IOException | IllegalArgumentException e) {
            // Generated sources are not written to files.
            return false;
        }
    }

    private void append(Path file) {
        try {
            if (!added.isEmpty()) {
                // The leading line break separates the names from a truncated last line.
                Files.writeString(file, "\n" + String.join("\n", added), CREATE, APPEND);
            }
        } catch (IOException e) {
            // Either javac reports the same error for its first class, or the build tool stores the classes elsewhere.
        }
    }

    private static void replace(Path file, List<String> names) {
        try {
            if (names.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                Files.write(file, names);
            }
        } catch (IOException e) {
            // The output is complete. The remaining file only makes the next compilation generate the same code again.
        }
    }
}
