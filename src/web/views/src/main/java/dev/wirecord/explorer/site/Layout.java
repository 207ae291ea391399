package dev.wirecord.explorer.site;

import dev.wirecord.explorer.template.JtelayoutGenerated;
import gg.jte.Content;
import gg.jte.html.HtmlTemplateOutput;
import org.jspecify.annotations.Nullable;

/** The page layout for templates of other modules, which jte cannot link to {@code layout.jte}. */
public final class Layout {

    private Layout() {}

    /** Wraps content in a page with the site's navigation. */
    public static Content inSite(String title, String description, Content content) {
        return page(title, description, null, false, content);
    }

    /** Wraps content in a page without navigation; {@code head} is appended to the page's head element. */
    public static Content standalone(String title, String description, Content head, Content content) {
        return page(title, description, head, true, content);
    }

    private static Content page(
            String title, String description, @Nullable Content head, boolean alone, Content content) {
        return output -> JtelayoutGenerated.render(
                (HtmlTemplateOutput) output, null, title, description, content, head, alone, false);
    }
}
