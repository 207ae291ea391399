package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/** The findings of {@code explain --summary --json} for a capture or recording. */
final class Findings {

    private final byte[] input;
    private final JsonNode summary;

    Findings(byte[] input, String... options) {
        this.input = input;
        this.summary = Run.withInput(
                        input,
                        Stream.concat(Stream.of("explain", "--summary", "--json"), Stream.of(options))
                                .toArray(String[]::new))
                .json();
    }

    JsonNode summary() {
        return summary;
    }

    List<String> kinds() {
        return TestCapture.rows(summary.get("findings"), "kind");
    }

    List<String> messages() {
        return TestCapture.rows(summary.get("findings"), "message", "advice");
    }

    JsonNode first() {
        return summary.at("/findings/0");
    }

    void assertNone() {
        assertEquals(List.of(), TestCapture.rows(summary.get("findings"), "kind", "message"));
    }

    boolean startsWith(String kind, String... phrases) {
        String text =
                first().path("message").asText() + " " + first().path("advice").asText();
        return first().path("kind").asText().equals(kind) && Stream.of(phrases).allMatch(text::contains);
    }

    Findings assertFirst(String kind, String... phrases) {
        assertTrue(
                startsWith(kind, phrases),
                () -> "expected " + kind + " with " + List.of(phrases) + ", but was " + summary.get("findings"));
        return this;
    }

    /** Runs the first finding's command, which must have no quoted arguments. */
    Run evidence() {
        String command = first().get("command").asText();
        return Run.withInput(
                input, command.replaceFirst("^wirecord (.*) -f FILE$", "$1").split(" "));
    }

    void assertEvidence(String text) {
        Run run = evidence();
        assertTrue((run.out() + run.err()).contains(text), run::toString);
    }
}
