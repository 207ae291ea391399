package dev.wirecord.processor.declaration;

import dev.wirecord.processor.compiler.QualifiedNames;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/** Converts Javadoc to the text that its rendered page shows: inline tags are expanded, and HTML is removed. */
final class PlainJavadoc {

    /** Elements that do not separate words. */
    private static final Pattern INLINE_HTML =
            Pattern.compile("(?i)</?(?:a|b|cite|code|em|i|kbd|small|span|strong|sub|sup|tt|u|var)(?:\\s[^>]*)?>");

    /** The start of a list item, with the white space around it, so that the items are on consecutive lines. */
    private static final Pattern LIST_ITEM = Pattern.compile("(?i)(?:(?<!\\s)\\s+)?<li(?:\\s[^>]*)?>\\s*(?:<p>\\s*)?");

    /** Elements that separate paragraphs. */
    private static final Pattern BLOCK_HTML =
            Pattern.compile("(?i)</?(?:blockquote|br|div|dl|dt|h[1-6]|hr|ol|p|pre|table|tr|ul)(?:[\\s/][^>]*)?>");

    private static final Pattern HTML = Pattern.compile("</?[a-zA-Z][^>]*>");
    private static final Pattern TAG = Pattern.compile("(?s)(\\w*)\\s*(.*)");

    /** A reference, whose parameter list may contain spaces, and its label. */
    private static final Pattern LINK = Pattern.compile("(?s)([^\\s(]*(?:\\([^)]*\\))?)\\s*(.*)");

    /** The module and the package before a class name. */
    private static final Pattern QUALIFIER = Pattern.compile("(?<![\\w.#])(?:[\\w.]+/)?(?:[a-z]\\w*\\.)*(?=[A-Z])");

    private final Function<String, Optional<Object>> constants;

    /** Creates a converter that looks up the references of value tags in {@code constants}. */
    PlainJavadoc(Function<String, Optional<Object>> constants) {
        this.constants = constants;
    }

    /**
     * Finds a constant from the Javadoc of {@code type}: in that type, in a type around it or in its package, or by a
     * qualified name. Imports are not visible to an annotation processor.
     */
    static Optional<Object> constant(Elements elements, TypeElement type, String reference) {
        int hash = reference.indexOf('#');
        String owner = reference.substring(0, Math.max(hash, 0));
        String name = reference.substring(hash + 1);
        for (Element scope = type; scope != null; scope = scope.getEnclosingElement()) {
            Element holder = owner.isEmpty() ? scope : elements.getTypeElement(scope + "." + owner);
            Optional<Object> value = holder instanceof TypeElement found ? field(found, name) : Optional.empty();
            if (value.isPresent()) {
                return value;
            }
        }
        Optional<TypeElement> qualified =
                !owner.isEmpty() && elements.getPackageOf(type).isUnnamed()
                        ? Optional.ofNullable(elements.getTypeElement(owner))
                        : QualifiedNames.find(elements, null, owner);
        return qualified.flatMap(holder -> field(holder, name));
    }

    private static Optional<Object> field(TypeElement holder, String name) {
        return ElementFilter.fieldsIn(holder.getEnclosedElements()).stream()
                .filter(field -> field.getSimpleName().contentEquals(name))
                .findFirst()
                .map(VariableElement::getConstantValue);
    }

    /** Returns the plain text of Javadoc without block tags. */
    String of(String javadoc) {
        StringBuilder plain = new StringBuilder();
        StringBuilder html = new StringBuilder();
        int from = 0;
        for (int tag = javadoc.indexOf("{@"); tag >= 0; tag = javadoc.indexOf("{@", from)) {
            int end = closingBrace(javadoc, tag);
            html.append(javadoc, from, tag);
            String expanded = expand(javadoc.substring(tag + 2, end));
            // A tag without text, such as docRoot, may be inside an HTML attribute.
            if (!expanded.isEmpty()) {
                plain.append(withoutHtml(html.toString())).append(expanded);
                html.setLength(0);
            }
            from = Math.min(end + 1, javadoc.length());
        }
        return plain.append(withoutHtml(html + javadoc.substring(from))).toString();
    }

    private static int closingBrace(String text, int from) {
        int depth = 0;
        for (int i = from; i < text.length(); i++) {
            depth += text.charAt(i) == '{' ? 1 : text.charAt(i) == '}' ? -1 : 0;
            if (depth == 0) {
                return i;
            }
        }
        return text.length();
    }

    /** Returns the text of an inline tag, given its name and content. */
    private String expand(String inline) {
        Matcher tag = match(TAG, inline);
        String content = tag.group(2);
        return switch (tag.group(1)) {
            case "link", "linkplain" -> {
                Matcher link = match(LINK, content.strip());
                yield link.group(2).isEmpty() ? reference(link.group(1)) : of(link.group(2));
            }
            case "value" -> value(content.strip().replaceFirst("(?s).*\\s", ""));
            case "summary" -> of(content);
            case "return" -> "Returns " + of(content).strip() + ".";
            case "index" -> content.startsWith("\"") ? content.split("\"", -1)[1] : content.split("\\s", -1)[0];
            case "snippet" -> content.replaceFirst("(?s)^(?:[^:\"']++|\"[^\"]*+\"|'[^']*+')*+:?", "");
            case "docRoot", "inheritDoc" -> "";
            default -> content;
        };
    }

    private static Matcher match(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalStateException(pattern + " must match any text");
        }
        return matcher;
    }

    /** Shortens a reference as javadoc does: {@code java.util.Map#get(Object)} becomes {@code Map.get(Object)}. */
    private static String reference(String reference) {
        return QUALIFIER
                .matcher(reference)
                .replaceAll("")
                .replaceFirst("^#+", "")
                .replaceAll("#+", ".");
    }

    private String value(String reference) {
        return constants
                .apply(reference)
                .map(value -> value instanceof String ? "\"" + value + "\"" : value.toString())
                .orElseGet(() -> reference(reference));
    }

    private static String withoutHtml(String html) {
        String text = INLINE_HTML.matcher(html).replaceAll("");
        text = LIST_ITEM.matcher(text).replaceAll("\n- ");
        text = BLOCK_HTML.matcher(text).replaceAll("\n\n");
        return HTML.matcher(text)
                .replaceAll(" ")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&quot;", "\"")
                .replace("&nbsp;", " ")
                .replace("&#64;", "@")
                .replace("&#123;", "{")
                .replace("&#125;", "}")
                .replace("&#47;", "/")
                .replace("&#92;", "\\")
                .replace("&amp;", "&");
    }
}
