package dev.wirecord.processor.incremental;

import static java.util.Objects.requireNonNull;

import dev.wirecord.processor.compilation.CompiledTypes;
import dev.wirecord.processor.compiler.JavacSources;
import dev.wirecord.processor.declaration.MessageAnnotations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/**
 * The messages whose codecs are in a folder of classes, in a file beside the service entry: a compilation of one message
 * must list the others too. A line has the name of a record and, after a tab, its source as seen from the folder, because
 * some tools leave the classes of a source that was deleted.
 */
public final class MessageIndex {

    private static final String FILE = "META-INF/wirecord/messages";

    private final ProcessingEnvironment environment;
    private final ClassOutput output;
    private final Map<String, String> sources = new TreeMap<>();

    /** Reads what earlier compilations have written. */
    public MessageIndex(ProcessingEnvironment environment, ClassOutput output) {
        this.environment = environment;
        this.output = output;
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
            throw new UncheckedIOException(e);
        }
    }

    /** The messages of earlier compilations, without those that were deleted since or are compiled now. */
    public List<TypeElement> others(CompiledTypes compiled) {
        Elements elements = environment.getElementUtils();
        return sources.keySet().stream()
                .map(elements::getTypeElement)
                .filter(type -> type != null && !compiled.has(type) && isThere(type))
                .toList();
    }

    private boolean isThere(TypeElement type) {
        String source = requireNonNull(sources.get(type.toString()));
        return MessageAnnotations.isMessage(type)
                && output.has(type)
                && (source.isEmpty()
                        || Files.exists(output.folder().orElseThrow().resolve(source)));
    }

    /** Writes the index for the next compilation, which finds it if classes are written to files. */
    public void write(Collection<TypeElement> messages) {
        if (output.folder().isEmpty()) {
            return;
        }
        StringBuilder text = new StringBuilder();
        for (TypeElement message : messages) {
            String source = source(message);
            text.append(message).append(source.isEmpty() ? "" : "\t" + source).append('\n');
        }
        // Without origins: an IDE deletes what was made from an edited source, and this must outlast the edit.
        output.write(FILE, text.toString());
    }

    private String source(TypeElement message) {
        try {
            URI source = JavacSources.of(message, environment).orElse(null);
            if (source == null) {
                return sources.getOrDefault(message.toString(), "");
            }
            return output.folder()
                    .filter(folder -> "file".equals(source.getScheme()))
                    .map(folder -> folder.relativize(Path.of(source)).toString().replace('\\', '/'))
                    .orElse("");
        } catch (IllegalArgumentException | LinkageError e) {
            // Another compiler than javac, or a source on another drive.
            return "";
        }
    }
}
