package dev.wirecord.explorer.names;

import dev.wirecord.net.internal.release.Releases;
import java.util.List;
import java.util.regex.Pattern;

/** Parses Kafka release names such as 3.6, v3.6, 3.6.2, kafka_2.13-3.6.2 or latest. */
public final class ReleaseNames {

    /** What stands around a number in the names of jars, images and distributions, as in kafka_2.13-3.6.2 and 2.6.0-cp1. */
    private static final Pattern AROUND = Pattern.compile("^(?i:(?:apache )?kafka[ _-]*)?(?:2\\.1[0-3]-)?[vV]?|-\\w+$");

    private ReleaseNames() {}

    /**
     * The name of a release, without the number of a patch.
     *
     * @throws UnknownNameException when it is not known; it says which are
     */
    public static String release(String text) {
        List<String> names = Releases.names();
        if (VersionNames.isLatest(text)) {
            return names.get(names.size() - 1);
        }
        String typed = AROUND.matcher(text.strip()).replaceAll("");
        return Releases.find(typed)
                .orElseThrow(() -> new UnknownNameException(
                        "unknown Kafka release " + text + "; known releases are " + String.join(", ", names)));
    }
}
