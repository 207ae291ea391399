package dev.wirecord.processor.importing;

import dev.wirecord.processor.compilation.Options;
import dev.wirecord.processor.copy.Original;
import dev.wirecord.processor.diagnostic.CopyProblem;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.processor.schemas.FileText;
import dev.wirecord.processor.schemas.SchemaFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ModuleElement;
import javax.lang.model.util.Elements;
import javax.tools.StandardLocation;

/** Finds the schema that {@code copyOf} names: on the class path, in a required module, or in the schema directory. */
public final class OriginalFiles {

    private final ProcessingEnvironment environment;

    public OriginalFiles(ProcessingEnvironment environment) {
        this.environment = environment;
    }

    /** Reads the original. Reports the problem and returns empty if it cannot be used. */
    public Optional<Original> read(Located<String> copyOf, Diagnostics diagnostics) {
        String name = copyOf.value();
        Optional<byte[]> bytes = resource(StandardLocation.CLASS_PATH, "", name)
                .or(() -> inRequiredModule(copyOf))
                .or(() -> inDirectory(name));
        if (bytes.isEmpty()) {
            diagnostics.report(copyOf.anchor(), CopyProblem.COPY_FILE_MISSING, name);
            return Optional.empty();
        }
        Optional<String> text = FileText.decode(bytes.get());
        if (text.isEmpty()) {
            diagnostics.report(copyOf.anchor().in(name), Problem.SCHEMA_UNREADABLE, FileText.OTHER_ENCODING);
            return Optional.empty();
        }
        return Original.parse(copyOf, new SchemaFile(name, text.get(), true), diagnostics);
    }

    /** Searches the module path, where build tools put the dependencies of a module. */
    private Optional<byte[]> inRequiredModule(Located<String> copyOf) {
        Elements elements = environment.getElementUtils();
        ModuleElement own = elements.getModuleOf(copyOf.anchor().element());
        if (own == null || own.isUnnamed()) {
            return Optional.empty();
        }
        // Reading the module's directives would make javac check `provides` before the provider is generated.
        return elements.getAllModuleElements().stream()
                .map(module -> module.getQualifiedName().toString())
                .sorted()
                .flatMap(module -> inModule(module, copyOf.value()).stream())
                .findFirst();
    }

    private Optional<byte[]> inModule(String module, String name) {
        try {
            return resource(StandardLocation.MODULE_PATH, module + "/", name);
        } catch (NullPointerException e) {
            // javac throws this for a module that is not on the module path, such as java.base, and no API tells
            // where a module was found.
            return Optional.empty();
        }
    }

    private Optional<byte[]> resource(StandardLocation location, String module, String name) {
        try (InputStream in =
                environment.getFiler().getResource(location, module, name).openInputStream()) {
            return Optional.of(in.readAllBytes());
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Optional<byte[]> inDirectory(String name) {
        String directory = environment.getOptions().get(Options.SCHEMAS);
        try {
            return directory == null ? Optional.empty() : Optional.of(Files.readAllBytes(Path.of(directory, name)));
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }
}
