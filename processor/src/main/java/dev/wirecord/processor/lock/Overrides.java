package dev.wirecord.processor.lock;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.LockProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The names that a change adds to {@code wire.overrides}, which the CI script writes to a file beside the base lock.
 * Differences without an override are reported together at the end, because the first error would stop the comparison.
 */
final class Overrides {

    private final Set<String> names;
    private final Map<BaseDifference, SourceAnchor> missing = new LinkedHashMap<>();

    private Overrides(Set<String> names) {
        this.names = names;
    }

    /** Reads one name per line. Returns null without the file, which the scripts of earlier releases do not write. */
    static @Nullable Overrides read(String file, SourceAnchor anchor, Diagnostics diagnostics) {
        if (!new File(file).exists()) {
            return null;
        }
        try {
            // Unlike readString, this accepts a line in another encoding, which then matches no name.
            String text = new String(Files.readAllBytes(Path.of(file)), UTF_8);
            return new Overrides(text.lines().collect(Collectors.toSet()));
        } catch (IOException e) {
            diagnostics.report(
                    anchor, LockProblem.LOCK_FILE, file, "read", e.getClass().getSimpleName());
            return null;
        }
    }

    /** Records a difference as an error, unless the change has a line with its name. */
    void require(BaseDifference difference, SourceAnchor anchor) {
        if (!names.contains(difference.name())) {
            missing.putIfAbsent(difference, anchor);
        }
    }

    /** Reports the recorded errors. The first one lists all lines, because compilers print only 100 errors. */
    void reportMissing(Diagnostics diagnostics) {
        List<String> lines =
                missing.keySet().stream().map(Overrides::line).distinct().toList();
        String summary =
                lines.size() > 1 ? " The lines for all errors of this module are:\n" + String.join("\n", lines) : "";
        for (Map.Entry<BaseDifference, SourceAnchor> error : missing.entrySet()) {
            BaseDifference difference = error.getKey();
            String advice =
                    "If it is deliberate, add a new line to wire.overrides: `" + line(difference) + "`." + summary;
            diagnostics.reportAsError(
                    error.getValue(),
                    difference.problem(),
                    advice,
                    difference.facts().toArray());
            summary = "";
        }
    }

    private static String line(BaseDifference difference) {
        return difference.name() + ": <reason>";
    }
}
