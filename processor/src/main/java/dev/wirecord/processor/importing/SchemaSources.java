package dev.wirecord.processor.importing;

import dev.wirecord.processor.compilation.Options;
import dev.wirecord.processor.declaration.AnnotationReader;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.ReleaseProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.schemas.FileChoice;
import dev.wirecord.processor.schemas.ReleaseDirectories;
import dev.wirecord.processor.schemas.SchemaFile;
import dev.wirecord.processor.schemas.SchemaFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.annotation.processing.ProcessingEnvironment;
import org.jspecify.annotations.Nullable;

/** The schema files that one {@code @KafkaSchemas} selects, in the current sources and in earlier releases. */
final class SchemaSources {

    private final ProcessingEnvironment environment;
    private final SourceAnchor anchor;
    private final FileChoice choice;
    private final Located<List<String>> resources;
    private final Located<List<String>> folders;
    private final boolean usesFolders;
    private final @Nullable String root;

    SchemaSources(AnnotationReader annotation, ProcessingEnvironment environment) {
        this.environment = environment;
        anchor = annotation.anchor();
        choice = new FileChoice(annotation);
        resources = annotation.texts("resources", List.of());
        folders = annotation.texts("folders", resources.written() ? List.of() : List.of("."));
        usesFolders = folders.written() || !resources.written();
        root = usesFolders ? environment.getOptions().get(Options.SCHEMAS) : null;
    }

    SourceAnchor anchor() {
        return anchor;
    }

    /** Returns the directories of the earlier releases, oldest first. */
    List<Path> releases(Diagnostics diagnostics) {
        Map<String, String> options = environment.getOptions();
        if (!options.containsKey(Options.RELEASED_SCHEMAS)) {
            return List.of();
        }
        for (String folder : folders.value()) {
            Path path = Path.of(folder).normalize();
            if (path.isAbsolute() || path.startsWith("..")) {
                diagnostics.report(folders.anchor(), ReleaseProblem.RELEASE_OUTSIDE, folder);
            }
        }
        String directory = Objects.toString(options.get(Options.RELEASED_SCHEMAS), "");
        return ReleaseDirectories.list(directory, root, anchor, diagnostics);
    }

    List<SchemaFile> released(Path release, Diagnostics diagnostics) {
        SchemaFiles files = new SchemaFiles(choice, diagnostics);
        files.addReleased(release, folders, resources);
        return files.found();
    }

    /** Returns the current files. Call it last, because a file name pattern may match only a released file. */
    List<SchemaFile> current(Diagnostics diagnostics) {
        SchemaFiles files = new SchemaFiles(choice, diagnostics);
        if (usesFolders) {
            files.addFolders(root, folders);
        }
        files.addResources(environment.getFiler(), resources);
        return files.found();
    }
}
