package dev.wirecord.upgrade;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ReleasesTest {

    @Test
    void theNewestReleaseIsThatOfTheJars() throws IOException {
        GeneratedTable.check(
                ReleaseRows.FILE, table -> ReleaseRows.with(table, NewestKafka.RELEASE, NewestKafka.apis()));
    }
}
