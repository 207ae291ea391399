package dev.wirecord.explorer.facts;

import java.util.List;
import java.util.Optional;

/** The API versions of each Kafka release. This class is released, so it stays as a facade for the table in net. */
public final class Releases {

    private Releases() {}

    /** Returns the names of the releases, such as 3.6, the oldest first. */
    public static List<String> names() {
        return dev.wirecord.net.internal.release.Releases.names();
    }

    /** Returns the names of the APIs that any release has, by key. */
    public static List<String> apis() {
        return dev.wirecord.net.internal.release.Releases.apis();
    }

    /** Returns the APIs of one of the {@link #names}, by key. */
    public static List<ReleasedApi> apis(String release) {
        return dev.wirecord.net.internal.release.Releases.apis(release).stream()
                .map(Releases::convert)
                .toList();
    }

    /** Returns an API in a release, or empty if the release lacks it. */
    public static Optional<ReleasedApi> api(String name, String release) {
        return dev.wirecord.net.internal.release.Releases.api(name, release).map(Releases::convert);
    }

    /** Returns {@code since 2.4}, {@code before 0.11}, {@code unstable} or the like; "" if no release has the version. */
    public static String since(String api, int version) {
        return dev.wirecord.net.internal.release.Releases.since(api, version);
    }

    private static ReleasedApi convert(dev.wirecord.net.internal.release.ReleasedApi api) {
        return new ReleasedApi(api.apiKey(), api.name(), api.versions(), api.stable(), api.listeners());
    }
}
