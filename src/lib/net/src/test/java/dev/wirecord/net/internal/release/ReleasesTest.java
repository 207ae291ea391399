package dev.wirecord.net.internal.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ApiMessageType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ReleasesTest {

    private static final String NEWEST = Releases.names().get(Releases.names().size() - 1);

    @ParameterizedTest
    @EnumSource(ApiMessageType.class)
    void theNewestReleaseIsThatOfTheJars(ApiMessageType kafka) {
        Optional<ReleasedApi> api = Releases.api(kafka.name, NEWEST);

        assertEquals(versions(kafka, true), api.map(ReleasedApi::versions).orElse(Versions.NONE));
        assertEquals(versions(kafka, false), api.map(ReleasedApi::stable).orElse(Versions.NONE));
        if (api.isPresent()) {
            assertEquals(kafka.apiKey(), api.get().apiKey());
            Set<String> listeners = kafka.listeners().stream()
                    .map(listener -> listener.name().toLowerCase(Locale.ROOT))
                    .collect(Collectors.toSet());
            assertEquals(listeners, Set.copyOf(api.get().listeners()));
        }
    }

    private static Versions versions(ApiMessageType kafka, boolean unstable) {
        int lowest = kafka.lowestSupportedVersion();
        int highest = kafka.highestSupportedVersion(unstable);
        return lowest > highest ? Versions.NONE : Versions.range(lowest, highest);
    }

    /** The schemas of Kafka 3.1 are the first that have the first version, and those of 3.6 do not call the second unstable. */
    @ParameterizedTest
    @CsvSource({
        "Fetch, 13, since 3.1",
        "AddPartitionsToTxn, 4, since 3.6",
        "Metadata, 0, before 0.11",
        "InitProducerId, 6, unstable",
        "Fetch, 99, ''",
        "Inventory, 0, ''"
    })
    void versionsCountFromTheReleaseThatOffersThem(String api, int version, String since) {
        assertEquals(since, Releases.since(api, version));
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
