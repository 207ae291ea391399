package dev.wirecord.explorer.facts;

import dev.wirecord.schema.Versions;
import java.util.List;

/**
 * An API as a release of Kafka has it.
 *
 * @param apiKey its key
 * @param name its name, which is today's whatever it was then
 * @param versions the versions that the release can read; none where it lacks the API
 * @param stable those of them that it offers without being configured to offer unstable ones; none where all are unstable
 * @param listeners who serves it, in the words of Kafka's schemas; empty before 2.8, which did not say it
 */
public record ReleasedApi(int apiKey, String name, Versions versions, Versions stable, List<String> listeners) {

    /** Copies the list of listeners. */
    public ReleasedApi {
        listeners = List.copyOf(listeners);
    }

    /** The versions that are not stable; none where all are. */
    public Versions unstable() {
        return versions.subtract(stable).orElseThrow();
    }
}
