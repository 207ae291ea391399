package dev.wirecord.net.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.net.internal.release.ReleaseCap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleaseFeaturesTest {

    @ParameterizedTest
    @ValueSource(strings = {"3.3", "3.4", "3.5", "3.6", "3.7", "3.8", "3.9", "4.0", "4.1", "4.2", "4.3", "4.4"})
    void levelsAreKafkasDefaultsForTheRelease(String release) {
        MetadataVersion metadata = MetadataVersion.fromVersionString(release, false);
        Map<String, Integer> expected =
                new TreeMap<>(Map.of(MetadataVersion.FEATURE_NAME, (int) metadata.featureLevel()));
        for (Feature feature : Feature.PRODUCTION_FEATURES) {
            if (feature.defaultLevel(metadata) > 0) {
                expected.put(feature.featureName(), (int) feature.defaultLevel(metadata));
            }
        }

        Map<String, Integer> actual = new TreeMap<>();
        ReleaseFeatures.of(ReleaseCap.of(release)).forEach(feature -> actual.put(feature.name(), feature.level()));

        assertEquals(expected, actual);
    }
}
