package dev.wirecord.processor.compiler;

import com.sun.source.util.Trees;
import java.net.URI;
import java.util.Optional;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.TypeElement;

/** Finds source files through javac's trees, because Java 17 has no standard API for that. */
public final class JavacSources {

    private JavacSources() {}

    /**
     * Returns the source file of a type; empty if it was read from a class file.
     *
     * @throws IllegalArgumentException if the environment is not javac's own
     * @throws LinkageError if javac's classes are absent
     */
    public static Optional<URI> of(TypeElement type, ProcessingEnvironment environment) {
        return Optional.ofNullable(Trees.instance(environment).getPath(type))
                .map(tree -> tree.getCompilationUnit().getSourceFile().toUri());
    }
}
