package dev.wirecord.processor.compiler;

import java.io.IOException;
import java.io.Writer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.annotation.processing.Filer;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.tools.JavaFileObject;
import org.jspecify.annotations.Nullable;

/**
 * The incremental builder of Eclipse and VS Code. It differs from other compilers, Eclipse's batch compiler included:
 *
 * <ul>
 *   <li>It writes classes despite errors, so a class in the output directory may have been rejected.
 *   <li>It deletes the classes of a deleted source, so every class there is current.
 *   <li>It deletes a generated file with its originating sources, and never because it is no longer generated.
 *   <li>One build compiles the edited files, and then their dependents. These compilations share the processors and the filer.
 * </ul>
 */
public final class EclipseWorkspace {

    /** The source files that the latest build has created, by their name and origins. */
    private static final Map<String, JavaFileObject> SOURCES = new HashMap<>();

    /** The texts of those with origins that the current compilation has written. */
    private static final Map<JavaFileObject, String> TEXTS = new LinkedHashMap<>();

    private static @Nullable Filer latestFiler;

    private EclipseWorkspace() {}

    /** Returns whether that builder runs the compilation. */
    public static boolean builds(ProcessingEnvironment environment) {
        return environment.getFiler().getClass().getName().startsWith("org.eclipse.jdt.internal.apt.pluggable.");
    }

    /** Writes a source file. An earlier compilation of this build may have created it, which the filer allows only once. */
    public static synchronized void write(Filer filer, String name, String text, Element... origins)
            throws IOException {
        if (!filer.equals(latestFiler)) {
            SOURCES.clear();
            TEXTS.clear();
            latestFiler = filer;
        }
        String key = name + List.of(origins);
        JavaFileObject file = SOURCES.get(key);
        if (file == null) {
            file = filer.createSourceFile(name, origins);
            SOURCES.put(key, file);
        }
        write(file, text);
        if (origins.length > 0) {
            TEXTS.put(file, text);
        }
    }

    /**
     * Writes the codecs and companions of this compilation again. If a round replaces a class that the compiler has loaded, such as
     * the old provider, the compiler restarts with only that round's files, and would never compile the earlier ones.
     */
    public static synchronized void repeatEarlierRounds(Filer filer) {
        try {
            if (filer.equals(latestFiler)) {
                for (Map.Entry<JavaFileObject, String> source : TEXTS.entrySet()) {
                    write(source.getKey(), source.getValue());
                }
            }
        } finally {
            TEXTS.clear();
        }
    }

    private static void write(JavaFileObject file, String text) {
        try (Writer writer = file.openWriter()) {
            writer.write(text);
        } catch (IOException e) {
            throw OutputFileException.writing(file.getName(), e);
        }
    }
}
