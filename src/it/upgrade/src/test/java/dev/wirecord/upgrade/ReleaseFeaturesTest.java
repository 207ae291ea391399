package dev.wirecord.upgrade;

import dev.wirecord.net.internal.cluster.ReleaseFeatures;
import dev.wirecord.net.internal.release.ReleaseCap;
import dev.wirecord.net.internal.release.Releases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReleaseFeaturesTest {

    private static final String METADATA = "metadata.version";

    private final Class<?> metadataVersion = Internals.load("org.apache.kafka.server.common.MetadataVersion");

    @Test
    void levelsAreKafkasDefaultsForEachRelease() {
        List<String> wrong = new ArrayList<>();
        for (Map.Entry<String, Object> release : metadataVersions().entrySet()) {
            Map<String, Integer> expected = defaultLevels(release.getValue());
            Map<String, Integer> actual = new TreeMap<>();
            ReleaseFeatures.of(ReleaseCap.of(release.getKey()))
                    .forEach(feature -> actual.put(feature.name(), feature.level()));
            actual.keySet().forEach(name -> expected.putIfAbsent(name, 0));
            expected.forEach((name, level) -> {
                if (!level.equals(actual.getOrDefault(name, 0))) {
                    wrong.add(release.getKey() + " " + name + "=" + level);
                }
            });
        }

        ManualWork.assertNone(
                Sources.NET + "internal/cluster/ReleaseFeatures.java",
                "add a Change for each of these default levels",
                wrong);
    }

    /** Returns the last production metadata version of each release that both Kafka and releases.txt know. */
    private Map<String, Object> metadataVersions() {
        Object production = Internals.field(metadataVersion, "LATEST_PRODUCTION");
        Map<String, Object> versions = new LinkedHashMap<>();
        for (Object version : metadataVersion.getEnumConstants()) {
            versions.put((String) Internals.call(version, "shortVersion"), version);
            if (version.equals(production)) {
                break;
            }
        }
        versions.putIfAbsent(NewestKafka.RELEASE, production);
        versions.keySet().retainAll(Releases.names());
        return versions;
    }

    private static Map<String, Integer> defaultLevels(Object metadata) {
        Map<String, Integer> levels = new TreeMap<>();
        levels.put(METADATA, ((Number) Internals.call(metadata, "featureLevel")).intValue());
        Class<?> features = Internals.load("org.apache.kafka.server.common.Feature");
        for (Object feature : (List<?>) Internals.field(features, "PRODUCTION_FEATURES")) {
            levels.put(
                    (String) Internals.call(feature, "featureName"),
                    ((Number) Internals.call(feature, "defaultLevel", metadata)).intValue());
        }
        return levels;
    }
}
