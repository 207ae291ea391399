package dev.wirecord.processor.incremental;

import com.palantir.javapoet.ClassName;
import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.processor.compilation.CompiledTypes;
import dev.wirecord.processor.compiler.JavacEnvironment;
import dev.wirecord.processor.compiler.JavacOutcome;
import dev.wirecord.processor.model.StructModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import org.jspecify.annotations.Nullable;

/**
 * Updates the output directory after messages were deleted or moved. IntelliJ's builder then deletes their classes, but keeps
 * the generated ones, and compiles none of the other messages.
 *
 * <p>Nothing changes until javac has written all classes. The first build after a deletion often fails, and the next one must
 * still find the message in the index.
 */
public final class RemovedMessages {

    private static final List<String> GENERATED_SUFFIXES = List.of("Codec", "CodecProvider", "Builder");

    private final Elements elements;
    private final CompiledTypes compiled;
    private final ClassOutput output;
    private final MessageIndex index;
    private final List<String> names;
    private final Map<String, String> resources = new LinkedHashMap<>();
    private @Nullable JavacOutcome outcome;

    /** Finds the messages, in the first round. Under other compilers than javac, there are none. */
    public RemovedMessages(
            ProcessingEnvironment environment, CompiledTypes compiled, ClassOutput output, MessageIndex index) {
        ProcessingEnvironment javac = JavacEnvironment.unwrap(environment).orElse(null);
        this.elements = environment.getElementUtils();
        this.compiled = compiled;
        this.output = output;
        this.index = index;
        this.names = javac == null ? List.of() : index.removed(compiled);
        if (javac != null && !names.isEmpty()) {
            outcome = JavacOutcome.listen(javac);
        }
    }

    /** Returns whether any message was removed. */
    public boolean exist() {
        return !names.isEmpty();
    }

    /** Returns the number of other messages in the index, including those that the compiler does not see. */
    public int remainingCount() {
        return index.size() - names.size();
    }

    /** Registers the classes of a round, which must compile before anything changes. */
    public void add(RoundEnvironment round) {
        if (outcome != null) {
            outcome.expect(round);
        }
    }

    /** Prepares a service file and an index with only the remaining messages. */
    public void unlist(List<ClassName> providers, List<TypeElement> remaining) {
        // A module without messages can have its own service file, for hand-written providers.
        Stream<String> lines = providers.isEmpty()
                ? output.providers().stream().filter(name -> exists(name) && !isGenerated(name))
                : providers.stream().map(ClassName::reflectionName);
        resources.put(ClassOutput.SERVICE, lines.map(name -> name + "\n").collect(Collectors.joining()));
        resources.put(MessageIndex.FILE, index.text(remaining));
    }

    /** Schedules the changes, in the last round. */
    public void finish() {
        if (outcome != null) {
            List<Path> shadowing = shadowingClasses();
            outcome.onClassesWritten(() -> apply(shadowing));
        }
    }

    /** Returns the generated classes of the messages that are now in a dependency, whose own they would hide. */
    private List<Path> shadowingClasses() {
        List<Path> files = new ArrayList<>();
        for (String message : names) {
            if (output.isElsewhere(message, compiled)) {
                ClassName type = ClassName.get(elements.getTypeElement(message));
                GENERATED_SUFFIXES.stream()
                        .map(suffix -> StructModel.generatedName(type, suffix).canonicalName())
                        .filter(name -> isGenerated(name) && !compiled.has(elements.getTypeElement(name)))
                        .forEach(name -> output.classFile(name).ifPresent(files::add));
            }
        }
        return files;
    }

    private boolean exists(String name) {
        return output.has(name) || elements.getTypeElement(name.replace('$', '.')) != null;
    }

    private boolean isGenerated(String name) {
        TypeElement type = elements.getTypeElement(name);
        return type != null && type.getAnnotation(WirecordGenerated.class) != null;
    }

    private void apply(List<Path> shadowing) {
        try {
            for (Map.Entry<String, String> resource : resources.entrySet()) {
                // The Filer is closed by now, and cannot delete a file.
                Path file = output.folder().orElseThrow().resolve(resource.getKey());
                if (resource.getValue().isEmpty()) {
                    Files.deleteIfExists(file);
                } else {
                    Files.createDirectories(file.getParent());
                    Files.writeString(file, resource.getValue());
                }
            }
            for (Path file : shadowing) {
                deleteWithNestedClasses(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void deleteWithNestedClasses(Path classFile) throws IOException {
        String glob = classFile.getFileName().toString().replace(".class", "{,$*}.class");
        try (DirectoryStream<Path> files = Files.newDirectoryStream(classFile.getParent(), glob)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }
}
