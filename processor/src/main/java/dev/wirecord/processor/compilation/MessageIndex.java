package dev.wirecord.processor.compilation;

import com.palantir.javapoet.ClassName;
import dev.wirecord.processor.compiler.JavacEnvironment;
import dev.wirecord.processor.compiler.JavacSources;
import dev.wirecord.processor.compiler.OutputFileException;
import dev.wirecord.processor.declaration.MessageAnnotations;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.tools.StandardLocation;

/**
 * The messages whose codecs are in a folder of classes, in a file beside the service entry: a compilation of one message
 * must list the others too. A line has the name of a record and, after a tab, its source as seen from the folder, because
 * some tools leave the classes of a source that was deleted.
 */
public final class MessageIndex {

    public static final String FILE = "META-INF/wirecord/messages";

    private final ProcessingEnvironment environment;
    private final ClassOutput output;
    private final CompiledTypes compiled;
    private final Map<String, String> sources = new TreeMap<>();

    /** Reads what earlier compilations have written. */
    MessageIndex(ProcessingEnvironment environment, ClassOutput output, CompiledTypes compiled) {
        this.environment = environment;
        this.output = output;
        this.compiled = compiled;
        output.folder()
                .map(folder -> folder.resolve(FILE))
                .filter(Files::exists)
                .ifPresent(this::read);
    }

    private void read(Path file) {
        try {
            for (String line : Files.readAllLines(file)) {
                int tab = line.indexOf('\t');
                sources.put(tab < 0 ? line : line.substring(0, tab), tab < 0 ? "" : line.substring(tab + 1));
            }
        } catch (IOException e) {
            throw OutputFileException.reading(file.toString(), e);
        }
    }

    /** The messages of earlier compilations, without those that were deleted since or are compiled now. */
    public List<TypeElement> others() {
        Elements elements = environment.getElementUtils();
        return sources.keySet().stream()
                .map(elements::getTypeElement)
                .filter(type -> type != null && !compiled.has(type) && isThere(type))
                .toList();
    }

    /** Returns whether the source of a message was deleted, but the build tool has left its class. */
    public boolean isLeftover(String message) {
        return isSourceGone(message) && output.has(message);
    }

    private boolean isThere(TypeElement type) {
        return MessageAnnotations.isMessage(type) && output.has(type) && !isSourceGone(type.toString());
    }

    /**
     * Returns whether a compiled message with the API key of one of the {@link #others} is its copy, and not its replacement.
     * A duplicated file must be an error, but a renamed message must keep its key. This assumes a copy if the other source is
     * hand-written, older than its class, and not being compiled. The exception is Maven's {@code <excludes>} switching between
     * the two files: the build then has a source path, and the compiled source is older than that class too.
     */
    public boolean isCopy(TypeElement message, TypeElement original) {
        String path =
                ClassName.get(original).topLevelClassName().canonicalName().replace('.', '/');
        String source = sources.getOrDefault(original.toString(), "");
        long classTime = ClassOutput.lastModified(environment, StandardLocation.CLASS_OUTPUT, path + ".class");
        // A generated source outlasts its input.
        boolean isGenerated = exists(StandardLocation.SOURCE_OUTPUT, path + ".java");
        // File times are not enough: classes from a build cache are newer than any edit.
        boolean isStillDeclared =
                isOlder(source, classTime) && !compiledSources().contains(source);
        // Maven passes a source path, and compiles every new file on it. If it left this one out before, then its
        // excludes select one of the two.
        boolean wasExcluded =
                isOlder(source(message), classTime) && exists(StandardLocation.SOURCE_PATH, path + ".java");
        return !isGenerated && isStillDeclared && !wasExcluded;
    }

    private boolean exists(StandardLocation location, String path) {
        return ClassOutput.lastModified(environment, location, path) > 0;
    }

    private boolean isOlder(String source, long time) {
        return file(source).filter(file -> file.toFile().lastModified() < time).isPresent();
    }

    /**
     * Returns the names of the messages whose class file is missing, and whose source is gone or is compiled without them. A
     * missing class file alone proves nothing, because neither {@code -proc:only} nor a failed compilation writes one.
     */
    public List<String> removed() {
        List<String> withoutClass = sources.keySet().stream()
                .filter(name -> !output.has(name) && !isCompiledMessage(name))
                .toList();
        Set<String> compiledSources = withoutClass.isEmpty() ? Set.of() : compiledSources();
        return withoutClass.stream()
                .filter(name -> isSourceGone(name) || compiledSources.contains(sources.get(name)))
                .toList();
    }

    private boolean isCompiledMessage(String name) {
        TypeElement type = environment.getElementUtils().getTypeElement(name);
        return type != null && compiled.has(type) && MessageAnnotations.isMessage(type);
    }

    private boolean isSourceGone(String message) {
        return file(sources.getOrDefault(message, ""))
                .filter(file -> !Files.exists(file))
                .isPresent();
    }

    private Optional<Path> file(String source) {
        return source.isEmpty() ? Optional.empty() : output.folder().map(folder -> folder.resolve(source));
    }

    private Set<String> compiledSources() {
        return compiled.types().stream()
                .map(environment.getElementUtils()::getTypeElement)
                .filter(Objects::nonNull)
                .map(this::source)
                .filter(source -> !source.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Returns the names of the messages that earlier compilations have listed. */
    public Set<String> names() {
        return sources.keySet();
    }

    /** Writes the index for the next compilation, which finds it if classes are written to files. */
    public void write(Collection<TypeElement> messages) {
        write(messages, List.of());
    }

    /** Writes an index that also keeps the lines of some removed messages. */
    public void write(Collection<TypeElement> messages, List<String> removed) {
        if (output.folder().isPresent()) {
            String kept = removed.stream()
                    .map(name -> line(name, sources.getOrDefault(name, "")))
                    .collect(Collectors.joining());
            output.write(FILE, text(messages) + kept);
        }
    }

    /** Returns the content of an index with these messages. */
    public String text(Collection<TypeElement> messages) {
        return messages.stream()
                .filter(message -> !isLibraryClass(message))
                .map(message -> line(message.toString(), source(message)))
                .collect(Collectors.joining());
    }

    private static String line(String name, String source) {
        return name + (source.isEmpty() ? "" : "\t" + source) + "\n";
    }

    /**
     * Returns whether javac has read a message from a class file outside the output directory. If the index listed that
     * message, the next compilation would treat its missing class as a removal, and delete its codec.
     */
    private boolean isLibraryClass(TypeElement message) {
        return !output.has(message)
                && JavacEnvironment.unwrap(environment)
                        .filter(javac -> JavacSources.of(message, javac).isEmpty())
                        .isPresent();
    }

    private String source(TypeElement message) {
        try {
            URI source = JavacSources.of(
                            message, JavacEnvironment.unwrap(environment).orElse(environment))
                    .orElse(null);
            if (source == null) {
                return sources.getOrDefault(message.toString(), "");
            }
            Path folder = output.folder().orElse(null);
            if (folder == null || !"file".equals(source.getScheme())) {
                return "";
            }
            // Real paths, because the file system follows a symbolic link before it applies "..".
            return folder.toRealPath()
                    .relativize(Path.of(source).toRealPath())
                    .toString()
                    .replace('\\', '/');
        } catch (IOException | IllegalArgumentException | LinkageError e) {
            // Another compiler than javac, or a source that is unsaved or on another drive.
            return "";
        }
    }
}
