package dev.wirecord.properties;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.properties.Checkout.Build;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** A build tool that runs plain javac on the changed sources of the application, until they have compiled. */
class IncrementalBuilder {

    static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();

    final Checkout checkout;
    /** The sources that the next build compiles. */
    final Set<String> stale = new TreeSet<>();

    private Project project = Project.of(List.of());

    IncrementalBuilder(Checkout checkout) {
        this.checkout = checkout;
    }

    /** Compiles sources with plain javac. */
    static Build compile(Checkout checkout, Collection<String> sources) throws IOException {
        try (StandardJavaFileManager files = JAVAC.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
            return checkout.compile(JAVAC, files, sources);
        }
    }

    final Project project() {
        return project;
    }

    /** Saves the user's edits. */
    final void save(Project edited) throws IOException {
        for (String source : project.paths(Project.APP)) {
            if (!edited.files().containsKey(source)) {
                delete(source);
            }
        }
        stale.addAll(edited.without(project).paths(Project.APP));
        stale.retainAll(edited.paths(Project.APP));
        checkout.write(edited);
        project = edited;
    }

    /** Deletes a source and its classes, which makes only its hand-written users stale. */
    void delete(String source) throws IOException {
        checkout.delete(source);
        stale.addAll(usersOf(source));
    }

    /** Returns the other sources that name the type of a source. */
    final List<String> usersOf(String source) {
        Pattern name = Pattern.compile("\\b" + Pattern.quote(source.replaceAll(".*/|\\.java$", "")) + "\\b");
        return project.paths(Project.APP).stream()
                .filter(path ->
                        !path.equals(source) && name.matcher(project.text(path)).find())
                .toList();
    }

    /** Compiles the stale sources, which stay stale if that fails. */
    final Build build() throws IOException {
        Build build = compileStale();
        if (build.isSuccessful()) {
            stale.clear();
        }
        return build;
    }

    /** Treats the sources whose classes a failed build has written as up to date, as Maven does. */
    final void skipCompiledSources() throws IOException {
        for (String source : List.copyOf(stale)) {
            if (checkout.isCompiled(source)) {
                stale.remove(source);
            }
        }
    }

    Build compileStale() throws IOException {
        return compile(checkout, stale);
    }

    /** Deletes all output, and compiles every source. */
    final Build rebuild() throws IOException {
        checkout.clean();
        stale.addAll(project.paths(Project.APP));
        return build();
    }
}
