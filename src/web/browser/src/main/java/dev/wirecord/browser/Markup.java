package dev.wirecord.browser;

import dev.wirecord.explorer.site.MessageView;
import dev.wirecord.explorer.template.JteexplainedGenerated;
import dev.wirecord.explorer.template.JtemessageGenerated;
import gg.jte.html.OwaspHtmlTemplateOutput;
import gg.jte.output.StringOutput;
import java.util.List;

/** The markup of explanations, made by the templates of the site. */
final class Markup {

    private Markup() {}

    /** What a page has below its form. */
    static String page(List<String> notes, List<MessageView> views) {
        StringOutput html = new StringOutput();
        JteexplainedGenerated.render(new OwaspHtmlTemplateOutput(html), null, notes, views);
        return html.toString();
    }

    static String message(MessageView view) {
        StringOutput html = new StringOutput();
        JtemessageGenerated.render(new OwaspHtmlTemplateOutput(html), null, view);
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
