package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Upgrades the sources of each release as a user does, by pasting the first advice of each error. The released lock must
 * accept the result, and the codecs must not depend on whether the user had a lock.
 */
@Tag("slow")
class UpgradeAdviceTest {

    private static final Pattern ERROR =
            Pattern.compile("(?s)(\\w+\\.java):(\\d+): error: \\[(\\w+)](?:[^`]|`(?!@|\\w+ = )[^`]*`)*`([^`]+)`");
    private static final Pattern ANNOTATION = Pattern.compile("@Kafka(Event|Message)(?:\\((.*)\\))?\n");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "., shop",
        "types, billing",
        "ranges, freight",
        "events, rental",
        "inheritance, library",
        "names, parcels",
        "copies, tickets",
        "missing, meters",
        "typeids, clinic",
        "unsigned, delivery",
        "unsigned-narrow, delivery",
        "unsigned-retired, delivery"
    })
    void theFirstAdviceKeepsTheCodecsAndTheLock(String release, String program) throws IOException {
        Path root = Compilation.RELEASED.resolve(release);
        Path lock = Files.copy(root.resolve("wire.lock"), directory.resolve("wire.lock"));
        String schemas = "-Awirecord.schemas=" + root.resolve("schemas").toAbsolutePath();
        String[] locked = {schemas, "-Awirecord.lock=" + lock, "-Awirecord.lock.mode=compare", "-proc:only"};
        Path original = directory.resolve("original");
        // These are steps of the last release: with "none" no error asks for the type id, and a copy needs
        // TaggedFields.
        String typeId = "byName = true, typeId = " + release.equals("typeids");
        for (Path file : Compilation.copy(root.resolve("src/org/example").resolve(program), original)) {
            Files.writeString(
                    file,
                    Files.readString(file)
                            .replace("byName = true", typeId)
                            .replace(
                                    "LocalDate moved) {}",
                                    "LocalDate moved, dev.wirecord.type.TaggedFields unknown) {}"));
        }

        Map<String, String> codecs = codecs(upgrade(original, locked), locked);

        assertFalse(codecs.isEmpty());
        // A module with events has a lock, but other messages may be released without one.
        if (!Files.readString(lock).contains(": event")) {
            assertEquals(codecs, codecs(upgrade(original, schemas, "-Awirecord.lock=none", "-proc:only"), locked));
        }
    }

    /** Pastes advice into a copy of the sources until no error is left. */
    private Path upgrade(Path original, String... options) throws IOException {
        Path sources = project().resolve("edited");
        Compilation.copy(original, sources);
        for (int build = 0; build < 3; build++) {
            String log = Compilation.output(sources, project(), options);
            List<MatchResult> errors =
                    new ArrayList<>(ERROR.matcher(log).results().toList());
            if (errors.isEmpty()) {
                assertFalse(log.contains("error"), log);
                return sources;
            }
            for (MatchResult error : errors) {
                paste(
                        sources.resolve(error.group(1)),
                        Integer.parseInt(error.group(2)),
                        error.group(3),
                        error.group(4));
            }
        }
        throw new AssertionError("The advice does not end: " + Compilation.output(sources, project(), options));
    }

    private static void paste(Path file, int line, String error, String code) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        switch (error) {
            case "HiddenField" -> lines.set(line - 1, code + lines.get(line - 1));
            // This error has no safe default, and the released fields are not ignorable.
            case "IgnorableUnstated" ->
                lines.set(line - 1, lines.get(line - 1).replace("@KafkaField(", "@KafkaField(ignorable = false, "));
            default -> {
                Files.writeString(file, withAttributes(Files.readString(file), code));
                return;
            }
        }
        Files.write(file, lines);
    }

    private static String withAttributes(String source, String attributes) {
        Matcher annotation = ANNOTATION.matcher(source);
        assertTrue(annotation.find(), source);
        String kept = annotation.group(2) == null ? "" : annotation.group(2) + ", ";
        if (attributes.contains("adapters = ")) {
            kept = kept.replaceFirst("adapters = [^,]*, ", "");
        }
        return annotation.replaceFirst(
                Matcher.quoteReplacement("@Kafka" + annotation.group(1) + "(" + kept + attributes + ")\n"));
    }

    private Map<String, String> codecs(Path sources, String... options) throws IOException {
        Map<String, String> codecs = new TreeMap<>();
        try (Stream<Path> files = Files.walk(Compilation.compile(sources, project(), options))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith("Codec.java")).toList()) {
                codecs.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return codecs;
    }

    private Path project() throws IOException {
        return Files.createTempDirectory(directory, "project");
    }
}
