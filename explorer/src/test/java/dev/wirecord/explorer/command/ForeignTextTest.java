package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Names and texts of users stay text, whatever is in them. */
class ForeignTextTest {

    /** Clears the screen in two ways, begins lines, and turns the writing around. */
    private static final String HOSTILE = "a\u001b[2J\u009b2J\n\u2028b\u202ec\u200f";

    private static final Pattern UNSEEN = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\n]]");

    private static JsonNode heartbeat(String group) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("groupId", group)
                .put("generationId", 3)
                .put("memberId", "m");
    }

    @Test
    void inJson() {
        JsonNode json = heartbeat(HOSTILE);
        String body = Run.of("encode", "Heartbeat", "-v", "0", json.toString())
                .expect(0)
                .out()
                .strip();

        Run decoded = Run.of("decode", "-ba", "Heartbeat", "-v", "0", body).expect(0);

        assertEquals(json, decoded.json());
        assertEquals(5, decoded.out().lines().count());
        assertFalse(UNSEEN.matcher(decoded.out()).find(), decoded.out());
        String tree = Run.of("explain", "-ba", "Heartbeat", "-v", "0", body).out();
        assertFalse(UNSEEN.matcher(tree).find(), tree);
    }

    @Test
    void inMembers() {
        JsonNode json = JsonNodeFactory.instance.objectNode().put(HOSTILE, 1);

        assertIsOneLine(
                Run.of("encode", "Heartbeat", "-v", "0", json.toString()).expect(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"schema", "error", "find", "versions"})
    void inNames(String command) {
        assertIsOneLine(Run.of(command, "zz" + HOSTILE));
    }

    @Test
    void inNamesOfFiles() {
        Run run = Run.of("explain", "-f", "/none/" + HOSTILE);

        if (OS.WINDOWS.isCurrentOs()) {
            // Windows has no such file names, so this is a usage error, with a hint on its second line.
            assertEquals(2, run.expect(2).err().lines().count(), run.err());
            assertFalse(UNSEEN.matcher(run.err()).find(), run.err());
        } else {
            assertIsOneLine(run.expect(1));
        }
    }

    @Test
    void inOptionsAndCommands() {
        for (Run run : List.of(
                Run.of("apis", "--" + HOSTILE),
                Run.of("apis", "--color", HOSTILE),
                Run.of("apis", HOSTILE),
                Run.of("help", HOSTILE),
                Run.of(HOSTILE))) {
            assertFalse(UNSEEN.matcher(run.expect(2).err()).find(), run.err());
        }
    }

    private static void assertIsOneLine(Run run) {
        assertEquals("", run.out());
        assertEquals(1, run.err().lines().count(), run.err());
        assertFalse(UNSEEN.matcher(run.err()).find(), run.err());
    }
}
