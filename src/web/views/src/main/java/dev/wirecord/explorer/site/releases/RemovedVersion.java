package dev.wirecord.explorer.site.releases;

import dev.wirecord.explorer.site.Subject;
import dev.wirecord.net.internal.release.ReleasedApi;
import dev.wirecord.net.internal.release.Releases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The page of an API version that Kafka has removed.
 *
 * @param api the name of the API
 * @param lastRelease the last Kafka release that supports the version
 * @param removedIn the release after that
 * @param current the versions that have pages; null if the whole API was removed
 */
public record RemovedVersion(
        String api,
        int version,
        String lastRelease,
        String removedIn,
        @Nullable Subject current) {

    /** Returns the removed versions of one of Kafka's APIs, in ascending order. */
    public static List<RemovedVersion> of(String api, @Nullable Subject current) {
        List<String> releases = Releases.names();
        List<Optional<ReleasedApi>> history =
                releases.stream().map(release -> Releases.api(api, release)).toList();
        int highest = history.stream()
                .flatMap(Optional::stream)
                .mapToInt(released -> released.versions().highest())
                .max()
                .orElse(-1);
        List<RemovedVersion> removed = new ArrayList<>();
        for (int version = 0; version <= highest; version++) {
            int last = lastWith(history, version);
            if (last >= 0 && last + 1 < releases.size()) {
                removed.add(new RemovedVersion(api, version, releases.get(last), releases.get(last + 1), current));
            }
        }
        return removed;
    }

    private static int lastWith(List<Optional<ReleasedApi>> history, int version) {
        return IntStream.range(0, history.size())
                .filter(i -> history.get(i)
                        .filter(released -> released.versions().contains(version))
                        .isPresent())
                .max()
                .orElse(-1);
    }

    /** Returns the file that the version would have. */
    public String file() {
        return Subject.file(api, version);
    }
}
