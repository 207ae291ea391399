package dev.wirecord.browser;

import dev.wirecord.explorer.site.paging.InputPages;
import dev.wirecord.explorer.template.JteexplainedGenerated;
import gg.jte.html.OwaspHtmlTemplateOutput;
import gg.jte.output.StringOutput;

/** The markup of explanations, made by the templates of the site. */
final class Markup {

    private Markup() {}

    /** Returns the notes, the messages and their controls. */
    static String page(InputPages.Page page, boolean hasLegend) {
        StringOutput html = new StringOutput();
        JteexplainedGenerated.render(
                new OwaspHtmlTemplateOutput(html), null, page.notes(), page.views(), page.pager(), null, hasLegend);
        return html.toString();
    }

    static String refusal(String text) {
        StringOutput html = new StringOutput();
        html.writeContent("<p class=\"failure\" role=\"alert\">");
        new OwaspHtmlTemplateOutput(html).writeUserContent(text);
        html.writeContent("</p>\n");
        return html.toString();
    }
}
