package dev.wirecord.properties;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.testing.compile.Compilation;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;

/** The notes that CI lists for a change, with an override for each difference that needs one. */
final class CiNotes {

    /** The notes about the edits that a build accepts, but for which CI requires an override. */
    private static final String WAIVED = "\\[LockFieldRemoved] .*|\\[LockRenamed] Adapter .*"
            + "|\\[Lock(BytesChange|KeyChange)] .* (became a Map|became a KafkaError|is no longer a KafkaError),.*";

    private static final int RECORD_COLUMN = 3;
    private static final int TOPIC_COLUMN = 4;
    private static final int TEXT_COLUMN = 5;

    private final List<String> overrides;
    private final List<String[]> receipt;

    /** Compiles the sources as {@code check-lock.sh} does; {@code base} is the text of the earlier lock. */
    CiNotes(List<JavaFileObject> sources, Path lock, String base) throws IOException {
        Compilation first = check(sources, lock, base, List.of());
        overrides = first.errors().stream()
                .flatMap(error -> Page.matches("([\\w.]+): <reason>", error.getMessage(Locale.ROOT)).stream())
                .toList();
        Compilation last = overrides.isEmpty() ? first : check(sources, lock, base, overrides);
        assertEquals(List.of(), last.errors());
        receipt = Files.readAllLines(Path.of(lock + ".base.checked")).stream()
                .skip(1)
                .map(line -> line.split("\t", -1))
                .toList();
        receipt.forEach(
                columns -> assertFalse(columns[TEXT_COLUMN].startsWith("[InternalError]"), columns[TEXT_COLUMN]));
        assertEquals(new TreeSet<>(overrides), listedOverrides(), "the overrides whose differences CI lists");
    }

    private Set<String> listedOverrides() {
        return receipt.stream()
                .filter(CiNotes::isAboutOverride)
                .map(columns -> columns[TOPIC_COLUMN].split(" ", -1)[1])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether a note lists a difference that an override accepts. Its topic then has the override's name. */
    private static boolean isAboutOverride(String[] columns) {
        return columns[TOPIC_COLUMN].startsWith("override ");
    }

    /** Compiles once with the files of the script, and deletes them except for the receipt. */
    static Compilation check(List<JavaFileObject> sources, Path lock, String base, List<String> overrides)
            throws IOException {
        Files.deleteIfExists(Path.of(lock + ".base.checked"));
        Files.writeString(Path.of(lock + ".base.overrides"), "# rules 2\n" + String.join("\n", overrides));
        Path file = Files.writeString(Path.of(lock + ".base"), base);
        try {
            return Compilations.compile(
                    sources,
                    "-proc:only",
                    CompiledDeclarations.PROVIDER_OPTION,
                    "-Awirecord.lock=" + lock,
                    "-Xmaxerrs",
                    "10000");
        } finally {
            Files.delete(file);
        }
    }

    /** Checks that CI lists the notes that the author got for a message, except those about a waived difference. */
    void assertRepeats(List<String> authorsNotes, Declaration message, Object source) {
        Set<String> listed = listed(message);
        boolean hasOverride = hasOverride(message);
        Set<String> expected = normalized(authorsNotes.stream());
        expected.removeIf(note -> hasOverride && note.matches(WAIVED) && !listed.contains(note));
        assertEquals(expected, listed, () -> "the notes in CI, with the overrides " + overrides + ", for\n" + source);
    }

    /** Returns the notes about the types of a message, except those that list what an override accepts. */
    Set<String> listed(Declaration message) {
        return normalized(receipt.stream()
                .filter(columns -> isOf(message, columns[RECORD_COLUMN]) && !isAboutOverride(columns))
                .map(columns -> columns[TEXT_COLUMN]));
    }

    boolean hasOverride(Declaration message) {
        return overrides.stream().anyMatch(name -> isOf(message, name));
    }

    private static boolean isOf(Declaration message, String name) {
        return name.startsWith(message.body().name().packageName() + ".");
    }

    /** Puts each note on one line, and drops the advice for a confirmed edit, which differs for its reviewer. */
    private static Set<String> normalized(Stream<String> notes) {
        return notes.map(note -> note.replaceAll("\\s+", " "))
                .map(note -> ConfirmedEdits.isConfirmable(note) ? note.replaceFirst("\\. .*", ".") : note)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
