package dev.wirecord.explorer.site.releases;

import dev.wirecord.explorer.site.Subject;
import dev.wirecord.net.internal.release.ReleasedApi;
import dev.wirecord.net.internal.release.Releases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The page that says which release of Kafka speaks what.
 *
 * @param releases the releases, the newest first
 * @param rows a row for each API
 */
public record ReleasePage(List<String> releases, List<Row> rows) {

    /** The mark of a release that lacks the API. */
    private static final String ABSENT = "\u2013";

    /**
     * An API.
     *
     * @param name its name
     * @param file its page; empty when it has none, because no version is left
     * @param cells its versions in each release
     */
    public record Row(String name, String file, List<Cell> cells) {}

    /**
     * The versions of an API in a release.
     *
     * @param text the versions
     * @param isNew whether the release before had others
     */
    public record Cell(String text, boolean isNew) {}

    /** Creates the page, with links to the pages of these subjects. */
    public static ReleasePage of(List<Subject> subjects) {
        Map<String, String> files = subjects.stream()
                .filter(subject -> Releases.hasApi(subject.name(), subject.apiKey()))
                .collect(Collectors.toMap(Subject::name, Subject::file));
        List<Row> rows = Releases.apis().stream()
                .map(api -> new Row(api, files.getOrDefault(api, ""), cells(api)))
                .toList();
        List<String> releases = new ArrayList<>(Releases.names());
        Collections.reverse(releases);
        return new ReleasePage(releases, rows);
    }

    private static List<Cell> cells(String api) {
        List<Cell> cells = new ArrayList<>();
        String before = null;
        for (String release : Releases.names()) {
            String text = Releases.api(api, release).map(ReleasePage::text).orElse(ABSENT);
            cells.add(new Cell(text, before != null && !text.equals(before)));
            before = text;
        }
        Collections.reverse(cells);
        return cells;
    }

    private static String text(ReleasedApi api) {
        return api.versions() + (api.unstable().isNone() ? "" : "*");
    }
}
