package dev.wirecord.processor.session;

import dev.wirecord.annotation.KafkaSchemas;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.logical.TypeIds;
import dev.wirecord.processor.compilation.ClassOutput;
import dev.wirecord.processor.compilation.Compilation;
import dev.wirecord.processor.compilation.CompiledTypes;
import dev.wirecord.processor.compilation.ListedMessage;
import dev.wirecord.processor.compilation.Options;
import dev.wirecord.processor.compiler.JavacEnvironment;
import dev.wirecord.processor.compiler.JavacOutcome;
import dev.wirecord.processor.copy.MissingValues;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.ExportProblem;
import dev.wirecord.processor.diagnostic.FileErrors;
import dev.wirecord.processor.diagnostic.Reporter;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.tools.Diagnostic.Kind;
import org.jspecify.annotations.Nullable;

/** Connects the schema export to one compilation: decides whether it applies, and when its files are written. */
public final class ExportSession {

    private final ProcessingEnvironment environment;
    private final CompiledTypes compiled;
    private final ClassOutput output;
    private final Reporter reporter;
    private final boolean isEnabled;
    private final String path;
    private @Nullable JavacOutcome outcome;
    private @Nullable Runnable pendingWrite;
    private List<String> pendingRecords = List.of();

    public ExportSession(Compilation compilation, Reporter reporter) {
        this.output = compilation.output();
        this.environment = compilation.environment();
        this.compiled = compilation.compiled();
        this.reporter = reporter;
        this.isEnabled = environment.getOptions().containsKey(Options.EXPORT);
        // An option without a value maps to null.
        this.path = Objects.toString(environment.getOptions().get(Options.EXPORT), "");
        if (isEnabled) {
            JavacEnvironment.unwrap(environment).ifPresent(javac -> outcome = JavacOutcome.listen(javac));
        }
    }

    /** Registers the classes of a round, which must compile before anything is written. */
    public void add(RoundEnvironment round) {
        if (outcome != null) {
            outcome.expect(round);
        }
    }

    /**
     * Prepares the export of all messages found so far.
     *
     * @param messages includes those whose stale codec was regenerated from class files, which have no Javadoc
     * @param earlier the unchanged messages of earlier compilations, which keep their files
     */
    public void check(List<ListedMessage> messages, List<ListedMessage> earlier, Diagnostics diagnostics) {
        if (!isEnabled || messages.isEmpty() || output.isOfTests()) {
            return;
        }
        SourceAnchor anchor = SourceAnchor.at(messages.get(0).type());
        if (path.isBlank()) {
            diagnostics.report(anchor, ExportProblem.EXPORT_OPTION);
            return;
        }
        try {
            ExportDirectory directory = new ExportDirectory(Path.of(path));
            List<String> owners = directory.records().stream()
                    .filter(record -> environment.getElementUtils().getTypeElement(record) != null)
                    .toList();
            if (isImported(messages)) {
                diagnostics.report(anchor, ExportProblem.EXPORT_IMPORTED, path);
            } else if (!owners.isEmpty() && owners.stream().allMatch(record -> output.isElsewhere(record, compiled))) {
                // Source sets such as benchmarks share the compiler arguments of the main sources.
                diagnostics.report(anchor, ExportProblem.EXPORT_SKIPPED, path, owners.get(0));
            } else {
                addFiles(directory, withCodec(messages), withCodec(earlier), diagnostics);
                pendingWrite = () -> write(directory, anchor);
                pendingRecords = directory.outdatedRecords();
            }
        } catch (IOException | InvalidPathException e) {
            diagnostics.report(anchor, ExportProblem.EXPORT_DIRECTORY, path, reason(e));
        }
    }

    /** Checks whether the next compilation would import the exported files. */
    private boolean isImported(List<ListedMessage> messages) throws IOException {
        String base = environment.getOptions().get(Options.SCHEMAS);
        if (base == null || !Files.exists(Path.of(path))) {
            return false;
        }
        Set<String> folders = new HashSet<>(Set.of("."));
        messages.stream()
                .map(message -> environment
                        .getElementUtils()
                        .getPackageOf(message.type())
                        .getAnnotation(KafkaSchemas.class))
                .filter(Objects::nonNull)
                .forEach(schemas -> folders.addAll(List.of(schemas.folders())));
        for (String folder : folders) {
            Path imported = Path.of(base).resolve(folder);
            if (Files.exists(imported) && Files.isSameFile(imported, Path.of(path))) {
                return true;
            }
        }
        return false;
    }

    private void addFiles(
            ExportDirectory directory,
            List<ListedMessage> messages,
            List<ListedMessage> earlier,
            Diagnostics diagnostics)
            throws IOException {
        // File names ignore case on macOS and Windows.
        Map<String, ListedMessage> byFile = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        earlier.forEach(message -> byFile.put(fileName(message), message));
        for (ListedMessage message : messages) {
            String file = fileName(message);
            SourceAnchor anchor = SourceAnchor.at(message.type());
            ListedMessage other = byFile.putIfAbsent(file, message);
            if (other != null) {
                // The lock rejects another name for an event that keeps its id.
                boolean hasTypeId = TypeIds.of(other.model().schema()).isPresent()
                        || TypeIds.of(message.model().schema()).isPresent();
                diagnostics.report(
                        anchor,
                        ExportProblem.EXPORT_NAME_TAKEN,
                        other.type(),
                        message.type(),
                        file,
                        hasTypeId
                                ? " If it is locked with a type id, also write `typeId = false`, because its stored values have the id of the old name."
                                : "");
            } else if (!directory.add(
                    file,
                    message.type().toString(),
                    SchemaPrinter.print(MissingValues.addTo(
                            message.model(),
                            message.declaration(),
                            field -> field.initializer(environment),
                            compiled::has,
                            directory.read(file).orElse(""))))) {
                diagnostics.report(anchor, ExportProblem.EXPORT_OVERWRITE, file, path);
            }
        }
    }

    /** Leaves out retired messages, because a generator may reject the whole directory for a schema without versions. */
    private static List<ListedMessage> withCodec(List<ListedMessage> messages) {
        return messages.stream().filter(message -> !message.model().isRetired()).toList();
    }

    private static String fileName(ListedMessage message) {
        return message.model().schema().name() + ".json";
    }

    /** Returns the records whose files are updated only if javac succeeds. */
    public List<String> pendingRecords() {
        return pendingRecords;
    }

    /** Writes the files when javac has succeeded, or immediately under other compilers. */
    public void finish(boolean errorRaised) {
        if (pendingWrite == null || errorRaised || !reporter.isClean()) {
            return;
        }
        if (outcome != null) {
            outcome.onSuccess(pendingWrite);
        } else {
            pendingWrite.run();
        }
    }

    private void write(ExportDirectory directory, SourceAnchor anchor) {
        try {
            directory.write();
        } catch (IOException e) {
            Diagnostics diagnostics = new Diagnostics();
            diagnostics.reportAs(
                    Kind.ERROR, anchor, ExportProblem.EXPORT_DIRECTORY, FileErrors.CLEAN_BUILD, path, reason(e));
            reporter.print(diagnostics);
        }
    }

    private static String reason(Exception e) {
        if (e instanceof NotDirectoryException) {
            return e.getMessage() + " is not a directory";
        }
        return FileErrors.reason(e) + (e instanceof FileSystemException failure ? " (" + failure.getFile() + ")" : "");
    }
}
