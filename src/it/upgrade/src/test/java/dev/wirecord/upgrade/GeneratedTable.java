package dev.wirecord.upgrade;

import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Checks or updates a file whose entries can be generated from Kafka's jars. */
final class GeneratedTable {

    private static final String UPDATE = "tables.update";

    private GeneratedTable() {}

    /**
     * Fails if the generator would change the file, or rewrites the file under {@code -Dtables.update=true}.
     *
     * @param generator maps the current text to the correct one
     */
    static void check(String file, UnaryOperator<String> generator) throws IOException {
        String current = Repository.read(file);
        String generated = generator.apply(current);
        if (generated.equals(current)) {
            return;
        }
        if (Boolean.getBoolean(UPDATE)) {
            Files.writeString(Repository.path(file), generated);
            return;
        }
        List<String> added = new ArrayList<>(generated.lines().toList());
        current.lines().forEach(added::remove);
        ManualWork.assertNone(
                file,
                "regenerate it by running the tests of src/it/upgrade with -D" + UPDATE + "=true, which writes",
                added.isEmpty()
                        ? List.of("fewer or reordered lines")
                        : added.stream().map(line -> '"' + line.strip() + '"').toList());
    }
}
