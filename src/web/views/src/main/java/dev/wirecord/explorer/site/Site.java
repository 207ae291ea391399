package dev.wirecord.explorer.site;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.facts.CustomNames;
import dev.wirecord.explorer.input.MessageChoice;
import dev.wirecord.explorer.names.AmbiguousNames;
import dev.wirecord.explorer.schemas.WrittenSchemas;
import dev.wirecord.explorer.site.releases.ReleasePage;
import dev.wirecord.explorer.site.releases.RemovedVersion;
import dev.wirecord.logical.MessageAbout;
import dev.wirecord.net.internal.release.Releases;
import dev.wirecord.schema.MessageSchema;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The pages of all messages of a registry. A page is made when it is asked for. Safe for use by many threads.
 */
public final class Site {

    /** The page that finds things by words. */
    public static final String SEARCH = "search.html";

    /** The page that explains bytes. */
    public static final String EXPLAIN = "explain.html";

    /** The script that tells the explainer of a page what the registry has. */
    static final String SCHEMAS = "assets/schemas.js";

    private static final Pattern VERSION_PAGE = Pattern.compile("(.+)-v([0-9]+)\\.html");

    private final CodecRegistry registry;
    private final List<Subject> apis;
    private final List<Subject> others;
    private final List<Api> retired;
    private final boolean live;
    private final boolean custom;
    private final Set<String> customNames;
    private final CustomSubjects customSubjects;
    private final SearchPages search;
    private final Map<String, Supplier<String>> pages = new LinkedHashMap<>();

    /** The last page that was made: that of the highest version is there under two names, one after the other. */
    private volatile Made last = new Made(null, "");

    private record Made(Supplier<String> page, String html) {}

    /**
     * @param registry whose messages have pages
     * @param live whether the pages are served, and have a server that explains bytes
     */
    public Site(CodecRegistry registry, boolean live) {
        this(registry, live, false);
    }

    /** Creates a static site of custom messages, without the pages about Kafka's releases, errors and enumerations. */
    public static Site customOnly(CodecRegistry registry) {
        return new Site(registry, false, true);
    }

    private Site(CodecRegistry registry, boolean live, boolean custom) {
        AmbiguousNames.checkForPages(registry);
        this.custom = custom;
        this.registry = registry;
        this.customNames = CustomNames.in(registry);
        // A site without Kafka's messages has nothing to tell apart.
        this.customSubjects = new CustomSubjects(custom ? Set.of() : customNames);
        this.live = live;
        this.apis = Subject.apis(registry);
        this.others = Subject.others(registry);
        this.retired = registry.apis().stream()
                .filter(api -> apis.stream().noneMatch(subject -> subject.apiKey() == api.apiKey()))
                .toList();
        if (!custom) {
            pages.put("errors.html", () -> render("errors", ErrorPage.make()));
        }
        this.search = new SearchPages(registry, subjects(), custom);
        pages.put(SEARCH, () -> search(""));
        if (!live) {
            pages.put(EXPLAIN, () -> render("explain", explain()));
        }
        if (!custom) {
            pages.put("releases.html", () -> render("releases", ReleasePage.of(apis)));
            pages.put("enumerations.html", () -> render("enumerations", EnumerationPage.of(subjects())));
        }
        VersionPages versions = new VersionPages(registry);
        pages.put("index.html", this::index);
        ComparisonPages comparisons = new ComparisonPages(registry);
        subjects().forEach(subject -> add(subject, versions, comparisons));
        if (!custom) {
            Releases.apis().forEach(this::addRemovedVersions);
        }
    }

    private void addRemovedVersions(String api) {
        Subject current = subjects()
                .filter(subject -> subject.name().equalsIgnoreCase(api))
                .findFirst()
                .orElse(null);
        if (current != null && customSubjects.contains(current)) {
            return;
        }
        List<RemovedVersion> removed = RemovedVersion.of(api, current);
        removed.forEach(version -> pages.putIfAbsent(version.file(), () -> render("removed", version)));
        if (current == null && !removed.isEmpty()) {
            pages.put(api + ".html", () -> render("removed", removed.get(removed.size() - 1)));
        }
    }

    private void add(Subject subject, VersionPages versions, ComparisonPages comparisons) {
        for (int version : subject.versions()) {
            pages.put(subject.file(version), () -> version(versions.of(subject, version)));
        }
        // Users link to this name, even if the site's own links avoid it.
        pages.putIfAbsent(subject.name() + ".html", pages.get(subject.file(subject.latest())));
        if (subject.versions().size() > 1) {
            pages.put(subject.comparison(), () -> comparison(comparisons.of(subject)));
        }
    }

    private String index() {
        IndexPage page = new IndexPage(customSubjects.excludeFrom(apis), customSubjects.excludeFrom(others), retired);
        List<Subject> own = subjects().filter(customSubjects::contains).toList();
        List<Subject> replacements =
                own.stream().filter(customSubjects::isReplacement).toList();
        return Templates.render(
                "index",
                Map.of(
                        "page",
                        page,
                        "custom",
                        custom,
                        "messageNames",
                        search.messageNames(),
                        "versions",
                        versionsWithPages(),
                        "own",
                        own,
                        "replacements",
                        replacements));
    }

    private String comparison(ComparisonPage page) {
        boolean isOwn = customSubjects.contains(page.subject());
        String notice = customSubjects.notice(page.subject());
        return Templates.render("comparison", Map.of("page", page, "custom", custom, "isOwn", isOwn, "notice", notice));
    }

    /** Only custom messages have a description: the comments of Kafka's schemas are notes about versions. */
    private String version(VersionPage page) {
        List<MessageSchema> documented = page.subject().messages().stream()
                .filter(message -> customNames.contains(message.name())
                        && !MessageAbout.documentation(message).isBlank())
                .toList();
        boolean isOwn = customSubjects.contains(page.subject());
        String notice = customSubjects.notice(page.subject());
        return Templates.render(
                "version",
                Map.of("page", page, "custom", custom, "documented", documented, "isOwn", isOwn, "notice", notice));
    }

    private String render(String template, Object page) {
        return Templates.render(template, Map.of("page", page, "live", live, "custom", custom));
    }

    /** Returns the versions that have a page, including removed ones, separated by spaces, by the name of their subject. */
    private Map<String, String> versionsWithPages() {
        Map<String, String> versions = new HashMap<>();
        for (String path : pages.keySet()) {
            Matcher page = VERSION_PAGE.matcher(path);
            if (page.matches()) {
                versions.merge(page.group(1), page.group(2), (earlier, next) -> earlier + " " + next);
            }
        }
        return versions;
    }

    private ExplainPage explain() {
        ExplainPage blank = ExplainPage.blank(
                subjects().flatMap(subject -> subject.messages().stream()).toList());
        // Without APIs there are no frames, which the form expects by default.
        return custom && apis.isEmpty() ? blank.with("", new MessageChoice("", "", false)) : blank;
    }

    /** The subjects of pages: APIs by key, then other messages by name. */
    public Stream<Subject> subjects() {
        return Stream.concat(apis.stream(), others.stream());
    }

    /** The paths of all pages, relative to the site; those of {@link Asset assets} are not among them. */
    public Set<String> paths() {
        return pages.keySet();
    }

    /** The content of {@link #SCHEMAS}. */
    String schemas() {
        return custom ? WrittenSchemas.script(registry, CodecRegistry.of()) : WrittenSchemas.script(registry);
    }

    /** The HTML of the page with what has all words of a text in its name; of everything for a text without words. */
    public String search(String text) {
        return Templates.render(
                "search",
                Map.of(
                        "page",
                        search.of(text),
                        "live",
                        live,
                        "custom",
                        custom,
                        "messageNames",
                        search.messageNames(),
                        "versions",
                        versionsWithPages()));
    }

    /** The HTML of a page; empty when there is no such page. */
    public Optional<String> page(String path) {
        return Optional.ofNullable(pages.get(path)).map(this::html);
    }

    private String html(Supplier<String> page) {
        Made made = last;
        if (made.page() != page) {
            made = new Made(page, page.get());
            last = made;
        }
        return made.html();
    }
}
