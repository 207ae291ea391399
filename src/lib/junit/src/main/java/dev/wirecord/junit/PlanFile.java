package dev.wirecord.junit;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Saves the plan of a test method. An IDE or build tool reruns an invocation by its number and skips the clean run, so only the
 * saved plan tells which fault that number stands for.
 */
final class PlanFile {

    private static final String SEPARATOR = "\t";

    private static final int HEADER_LINES = 13;

    private final Path file;
    private final ClassLoader loader;

    PlanFile(ExtensionContext context) {
        Path directory = Stream.of("target", "build")
                .map(Path::of)
                .filter(Files::isDirectory)
                .findFirst()
                .orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir")));
        UUID id = UUID.nameUUIDFromBytes(context.getUniqueId().getBytes(StandardCharsets.UTF_8));
        file = directory.resolve("wirecord-fault-sweep").resolve(id + ".txt");
        loader = context.getRequiredTestClass().getClassLoader();
    }

    void save(Plan plan) {
        List<String> lines = new ArrayList<>(List.of(
                String.valueOf(plan.leftOut()),
                plan.reason(),
                String.valueOf(plan.pairs()),
                String.valueOf(plan.baseline().becomesQuiet()),
                String.valueOf(plan.baseline().commitsPromptly()),
                String.valueOf(plan.baseline().records())));
        Expectations expected = plan.baseline().expectations();
        Stream.of(
                        expected.identities().testClients(),
                        expected.identities().topics(),
                        expected.atVerify().polled(),
                        expected.atVerify().committed(),
                        expected.atEnd().polled(),
                        expected.atEnd().committed(),
                        expected.uniqueTopics())
                .forEach(set -> lines.add(String.join(SEPARATOR, set)));
        for (Fault fault : plan.faults()) {
            lines.add(String.join(
                    SEPARATOR,
                    fault.kind().name(),
                    fault.selector().type().getName(),
                    fault.selector().name(),
                    String.valueOf(fault.call()),
                    fault.topic()));
        }
        try {
            Path temporary = Files.createTempFile(Files.createDirectories(file.getParent()), "plan", ".tmp");
            Files.move(Files.write(temporary, lines), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            // The sweep itself does not need the file.
            System.getLogger(PlanFile.class.getName())
                    .log(Level.WARNING, "Cannot write " + file + ", so single invocations cannot be rerun", e);
        }
    }

    Plan load() {
        try {
            List<String> lines = Files.readAllLines(file);
            List<Fault> faults = new ArrayList<>();
            for (String line : lines.subList(HEADER_LINES, lines.size())) {
                String[] fields = line.split(SEPARATOR, -1);
                Selector<?> selector = FaultTable.named(Class.forName(fields[1], false, loader), fields[2]);
                faults.add(new Fault(FaultKind.valueOf(fields[0]), selector, Integer.parseInt(fields[3]), fields[4]));
            }
            Baseline baseline = new Baseline(
                    Boolean.parseBoolean(lines.get(3)),
                    Boolean.parseBoolean(lines.get(4)),
                    Long.parseLong(lines.get(5)),
                    new Expectations(
                            new Identities(set(lines.get(6)), set(lines.get(7))),
                            new Expectations.Progress(set(lines.get(8)), set(lines.get(9))),
                            new Expectations.Progress(set(lines.get(10)), set(lines.get(11))),
                            set(lines.get(12))));
            return new Plan(
                    faults, Integer.parseInt(lines.get(0)), lines.get(1), Integer.parseInt(lines.get(2)), baseline);
        } catch (IOException | ClassNotFoundException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new ExtensionConfigurationException(
                    "Cannot rerun a single invocation without the faults of an earlier sweep in " + file
                            + ". Run the whole test method first",
                    e);
        }
    }

    private static Set<String> set(String line) {
        return line.isEmpty() ? Set.of() : Set.of(line.split(SEPARATOR, -1));
    }
}
