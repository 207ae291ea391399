package dev.wirecord.net.internal.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasesTest {

    /** The schemas of Kafka 3.1 are the first that have the first version, and those of 3.6 do not call the second unstable. */
    @ParameterizedTest
    @CsvSource({
        "Fetch, 13, since 3.1",
        "AddPartitionsToTxn, 4, since 3.6",
        "Metadata, 0, before 0.11",
        "Fetch, 99, ''",
        "Inventory, 0, ''"
    })
    void versionsCountFromTheReleaseThatOffersThem(String api, int version, String since) {
        assertEquals(since, Releases.since(api, version));
    }

    /** The schema in Kafka 4.4 has "validVersions": "0-6" and "latestVersionUnstable": true. */
    @Test
    void anUnstableVersionIsNotOffered() {
        ReleasedApi api = Releases.api("InitProducerId", "4.4").orElseThrow();

        assertEquals(
                new ReleasedApi(22, "InitProducerId", Versions.range(0, 6), Versions.range(0, 5), List.of("broker")),
                api);
        assertEquals(Versions.range(6, 6), api.unstable());
    }

    @Test
    void releasesBefore4HaveWhatItDropped() {
        // The schema in Kafka 3.9 has "validVersions": "0-7".
        assertEquals(
                Optional.of(Versions.range(0, 7)),
                Releases.api("LeaderAndIsr", "3.9").map(ReleasedApi::versions));
        assertEquals(Optional.empty(), Releases.api("LeaderAndIsr", "4.0"));
        assertEquals(
                List.of(),
                Releases.apis("4.0").stream()
                        .filter(api -> api.versions().isNone())
                        .toList());
    }
}
