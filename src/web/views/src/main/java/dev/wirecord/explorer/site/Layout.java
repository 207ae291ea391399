package dev.wirecord.explorer.site;

import dev.wirecord.explorer.template.JtelayoutGenerated;
import gg.jte.Content;
import gg.jte.html.HtmlTemplateOutput;

/** The page layout for templates of other modules, which jte cannot link to {@code layout.jte}. */
public final class Layout {

    private Layout() {}

    /** Wraps content in a page without navigation; {@code head} is appended to the page's head element. */
    public static Content standalone(String title, String description, Content head, Content content) {
        return output -> JtelayoutGenerated.render(
                (HtmlTemplateOutput) output, null, title, description, content, head, true, false, "");
    }
}
