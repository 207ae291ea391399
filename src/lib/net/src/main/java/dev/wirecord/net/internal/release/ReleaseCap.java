package dev.wirecord.net.internal.release;

import dev.wirecord.schema.Versions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Caps APIs and their versions at those of a Kafka release. Immutable. */
public final class ReleaseCap {

    /** Caps nothing, and does not load the release table. */
    public static final ReleaseCap NONE = new ReleaseCap(Map.of(), Set.of());

    /** Earlier releases have no Produce or Fetch version in common with Kafka 4. */
    private static final String OLDEST = "0.11";

    private final Map<Integer, Versions> allowed;
    private final Set<String> laterReleases;

    private ReleaseCap(Map<Integer, Versions> allowed, Set<String> laterReleases) {
        this.allowed = allowed;
        this.laterReleases = laterReleases;
    }

    /**
     * Returns the cap for a release such as 3.6 or 3.6.1.
     *
     * @throws IllegalArgumentException if the release is unknown or too old
     */
    public static ReleaseCap of(String version) {
        List<String> names = Releases.names();
        List<String> supported = names.subList(names.indexOf(OLDEST), names.size());
        String release = Releases.find(version)
                .filter(supported::contains)
                .orElseThrow(() -> new IllegalArgumentException("release must be a Kafka release from " + OLDEST
                        + " to " + names.get(names.size() - 1) + ", such as 3.6 or 3.6.1, but was \"" + version
                        + "\""));
        Map<Integer, Versions> allowed = new HashMap<>();
        for (String api : Releases.apis()) {
            Versions stable =
                    Releases.api(api, release).map(ReleasedApi::stable).orElse(Versions.NONE);
            allowed.put(Releases.apiKey(api), stable.isNone() ? stable : Versions.range(0, stable.highest()));
        }
        return new ReleaseCap(allowed, Set.copyOf(names.subList(names.indexOf(release) + 1, names.size())));
    }

    /** Returns the versions up to the cap: none if the release lacks the API, and all for a custom API. */
    public Versions allowed(int apiKey) {
        return allowed.getOrDefault(apiKey, Versions.ALL);
    }

    /** Returns whether the cap is at or above a release such as 4.0. */
    public boolean isAtLeast(String release) {
        return !laterReleases.contains(release);
    }
}
