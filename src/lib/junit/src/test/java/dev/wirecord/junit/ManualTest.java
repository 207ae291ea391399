package dev.wirecord.junit;

import static dev.wirecord.support.Page.withoutWhitespace;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Page;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the code and the output on the manual page. */
class ManualTest {

    private static final Page PAGE = Page.read("reference/fault-sweep.md");

    @Test
    @Tag("slow")
    void theExampleHasTheRunsAndTheFailureShown() {
        Sweep sweep = Sweep.of(ManualExample.class);

        String runs = sweep.runs().stream()
                .map(run -> "%-10s  %s".formatted(run.status(), run.name()))
                .collect(Collectors.joining("\n"));
        assertEquals(
                PAGE.blocks("text"),
                List.of(
                        runs,
                        sweep.run("Produce #1: lost response").message(),
                        sweep.output().strip()));
    }

    @Test
    void everyJavaBlockIsInTheExample() {
        String source = withoutWhitespace(JavaSource.ofTest(ManualExample.class).text());
        assertFalse(PAGE.blocks("java").isEmpty());
        for (String block : PAGE.blocks("java")) {
            assertTrue(source.contains(withoutWhitespace(block)), block);
        }
    }
}
