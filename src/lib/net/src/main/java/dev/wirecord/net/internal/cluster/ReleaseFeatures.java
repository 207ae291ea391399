package dev.wirecord.net.internal.cluster;

import dev.wirecord.net.internal.release.ReleaseCap;
import dev.wirecord.net.internal.server.Feature;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The features of a new KRaft cluster, by Kafka release. */
public final class ReleaseFeatures {

    private record Change(String release, String name, int minLevel, int level) {}

    private static final String METADATA = "metadata.version";

    /** The default levels, oldest first. Clients use transactions v2 (KIP-890) only if transaction.version is 2. */
    private static final List<Change> CHANGES = List.of(
            new Change("3.3", METADATA, 1, 7),
            new Change("3.4", METADATA, 1, 8),
            new Change("3.5", METADATA, 1, 11),
            new Change("3.6", METADATA, 1, 14),
            new Change("3.7", METADATA, 1, 19),
            new Change("3.8", METADATA, 1, 20),
            new Change("3.9", METADATA, 1, 21),
            new Change("3.9", "kraft.version", 0, 1),
            new Change("4.0", METADATA, 7, 25),
            new Change("4.0", "group.version", 0, 1),
            new Change("4.0", "transaction.version", 0, 2),
            new Change("4.1", METADATA, 7, 27),
            new Change("4.1", "eligible.leader.replicas.version", 0, 1),
            new Change("4.2", METADATA, 7, 29),
            new Change("4.2", "share.version", 0, 1),
            new Change("4.2", "streams.version", 0, 1),
            new Change("4.3", METADATA, 7, 30),
            new Change("4.4", METADATA, 7, 33),
            new Change("4.4", "share.version", 0, 2));

    private ReleaseFeatures() {}

    /** Returns the features of a release, with their default levels. */
    public static List<Feature> of(ReleaseCap release) {
        Map<String, Feature> features = new LinkedHashMap<>();
        for (Change change : CHANGES) {
            if (release.isAtLeast(change.release())) {
                features.put(change.name(), new Feature(change.name(), change.minLevel(), change.level()));
            }
        }
        return List.copyOf(features.values());
    }
}
