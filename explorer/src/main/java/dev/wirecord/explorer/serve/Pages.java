package dev.wirecord.explorer.serve;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.json.JsonSign;
import dev.wirecord.explorer.site.Asset;
import dev.wirecord.explorer.site.ExplainPage;
import dev.wirecord.explorer.site.Licenses;
import dev.wirecord.explorer.site.Site;
import dev.wirecord.explorer.site.Templates;
import java.util.Map;
import java.util.Optional;

/** What is served under which path. */
final class Pages {

    /** Read JSON takes many times the memory of its text. */
    private static final long LONGEST_JSON = Runtime.getRuntime().maxMemory() / 2 / 40;

    private final Site site;
    private final Explanations explanations;

    Pages(CodecRegistry registry) {
        this.site = new Site(registry, true);
        this.explanations = new Explanations(registry, site);
    }

    /**
     * The page or file of a path, which begins with a slash.
     *
     * @param query what the address has behind the path
     */
    Answer get(String path, FormFields query) {
        String name = path.equals("/") ? "index.html" : path.substring(1);
        if (name.equals(Site.SEARCH)) {
            return Answer.html(site.search(query.get("q")));
        }
        if (name.equals(Site.EXPLAIN)) {
            return query.values().containsKey(ExplainForm.INPUT) ? linked(query) : Answer.html(explanations.blank(""));
        }
        if (name.equals(Licenses.PATH)) {
            return new Answer(Answer.OK, "text/plain; charset=utf-8", Licenses.bytes());
        }
        for (Asset asset : Asset.values()) {
            if (name.equals(asset.path())) {
                return new Answer(Answer.OK, asset.mediaType(), asset.bytes());
            }
        }
        Optional<Answer> page = site.page(name).map(Answer::html);
        return page.orElseGet(() -> Answer.html(Answer.NOT_FOUND, Templates.render("missing", Map.of())));
    }

    /** The answer to a form. */
    Answer post(String path, FormFields fields) {
        if (!path.equals("/" + Site.EXPLAIN)) {
            return Answer.plain(Answer.METHOD_NOT_ALLOWED, "POST is only allowed for /" + Site.EXPLAIN + ".");
        }
        ExplainForm form = ExplainForm.posted(fields);
        if (needsTooMuchMemory(form)) {
            return Answer.needsMemory();
        }
        ExplainPage page = explanations.of(form);
        ExplainPage.Result result = page.result();
        if (result == null || !result.whyPrivate().isEmpty()) {
            // Rejected input may be a secret, too. By default, the browser stores no response.
            return html(page);
        }
        // A browser can only go back to the response to a POST request if it may store that response.
        return result.link().isEmpty()
                ? html(page).withHeader("Cache-Control", "private, no-cache")
                : Answer.redirect(result.link());
    }

    private Answer linked(FormFields query) {
        try {
            ExplainForm form = ExplainForm.linked(query);
            return needsTooMuchMemory(form) ? Answer.needsMemory() : html(explanations.of(form));
        } catch (InputException e) {
            return Answer.html(explanations.blank(String.valueOf(e.getMessage())));
        }
    }

    private static boolean needsTooMuchMemory(ExplainForm form) {
        return form.input().length() > LONGEST_JSON && JsonSign.isIn(form.input());
    }

    private static Answer html(ExplainPage page) {
        return Answer.html(Explanations.render(page));
    }
}
