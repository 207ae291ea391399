package dev.wirecord.explorer.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The released entry points of the release table, with values from Kafka 3.6. */
class ReleasesTest {

    @Test
    void programsStillReachTheTable() {
        ReleasedApi produce = Releases.api("Produce", "3.6").orElseThrow();

        assertEquals(0, produce.apiKey());
        assertEquals(Versions.range(0, 9), produce.stable());
        assertEquals(Versions.NONE, produce.unstable());
        assertEquals(produce, Releases.apis("3.6").get(0));
        assertEquals(Optional.empty(), Releases.api("ShareFetch", "3.6"));
        assertEquals(List.of("Produce", "Fetch"), Releases.apis().subList(0, 2));
        assertTrue(Releases.names().contains("3.6"));
        assertEquals("since 2.4", Releases.since("Produce", 8));
    }
}
