package dev.wirecord.explorer.facts;

import dev.wirecord.schema.Versions;
import java.util.List;

/**
 * The versions of an API in one Kafka release.
 *
 * @param apiKey the API key
 * @param name the current name of the API, even if that release used another
 * @param versions the versions that the release can decode; empty if it lacks the API
 * @param stable the versions that it offers without {@code unstable.api.versions.enable}; empty if all are unstable
 * @param listeners the listener types in Kafka's schema; empty for releases before 2.8
 */
public record ReleasedApi(int apiKey, String name, Versions versions, Versions stable, List<String> listeners) {

    /** Copies the list of listeners. */
    public ReleasedApi {
        listeners = List.copyOf(listeners);
    }

    /** Returns the unstable versions; empty if all are stable. */
    public Versions unstable() {
        return versions.subtract(stable).orElseThrow();
    }
}
