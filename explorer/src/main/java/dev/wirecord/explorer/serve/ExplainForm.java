package dev.wirecord.explorer.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.MessageChoice;
import dev.wirecord.explorer.site.ExplainPage;
import dev.wirecord.explorer.site.Site;
import dev.wirecord.explorer.site.paging.Pager;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.DeflaterInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/**
 * A submitted form of the page "Explain bytes", and its link. A link's query has the same parameters as the URL fragment of
 * the static page: the input is deflated, and encoded in URL-safe base64.
 *
 * @param page the number of the requested page, or {@link Pager#OVERVIEW}
 */
record ExplainForm(String input, MessageChoice choice, int page) {

    static final String INPUT = "input";

    /** The hidden field with earlier input that is too long for the text area. */
    static final String KEPT = "kept";

    /** The page that a button of the pager requests. */
    static final String PAGE = "page";

    /** The number that is typed into "Go to page". */
    static final String GO_TO = "goto";

    /** Some chat and mail programs truncate longer addresses. */
    private static final int LONGEST_LINK = 8000;

    private static final int MAX_LINKED_BYTES = 4 * ExplainPage.LONGEST_SHOWN;

    /** Reads the fields of a POST request. */
    static ExplainForm posted(FormFields fields) {
        String input = fields.get(INPUT);
        return of(input.isBlank() && !fields.get(KEPT).isEmpty() ? fields.get(KEPT) : input, fields);
    }

    /**
     * Reads the query of a link.
     *
     * @throws InputException if the link is invalid
     */
    static ExplainForm linked(FormFields query) {
        Inflater inflater = new Inflater(/* nowrap= */ true);
        try (InputStream text = new InflaterInputStream(
                new ByteArrayInputStream(Base64.getUrlDecoder().decode(query.get(INPUT))), inflater)) {
            byte[] input = text.readNBytes(MAX_LINKED_BYTES);
            if (text.read() >= 0) {
                throw new InputException("The link is invalid: its input is too long.");
            }
            return of(new String(input, UTF_8), query);
        } catch (IOException | IllegalArgumentException e) {
            throw new InputException("The link is invalid: it was probably truncated.");
        } finally {
            inflater.end();
        }
    }

    private static ExplainForm of(String input, FormFields fields) {
        MessageChoice choice = new MessageChoice(
                fields.get("message"),
                fields.get("version").strip(),
                !fields.get("frame").equals("no"));
        // A button sends its page along with the number that is typed into "Go to page".
        String page = fields.get(PAGE).isEmpty() ? fields.get(GO_TO) : fields.get(PAGE);
        return new ExplainForm(input, choice, Pager.parse(page));
    }

    /** Returns the address of the page for this form; empty if it would be too long. */
    Optional<String> link() {
        if (input.length() > ExplainPage.LONGEST_SHOWN) {
            return Optional.empty();
        }
        // The input comes last, so that any truncation makes the link invalid.
        String query = parameter("message", choice.message())
                + parameter("version", choice.version())
                + (choice.isFrame() ? "" : "frame=no&")
                + (page == Pager.OVERVIEW ? "" : "page=" + page + "&")
                + INPUT + "=" + Base64.getUrlEncoder().withoutPadding().encodeToString(deflatedInput());
        return query.length() > LONGEST_LINK ? Optional.empty() : Optional.of(Site.EXPLAIN + "?" + query);
    }

    private static String parameter(String name, String value) {
        return value.isEmpty() ? "" : name + "=" + URLEncoder.encode(value, UTF_8) + "&";
    }

    private byte[] deflatedInput() {
        Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, /* nowrap= */ true);
        try (InputStream deflated =
                new DeflaterInputStream(new ByteArrayInputStream(input.getBytes(UTF_8)), deflater)) {
            return deflated.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            deflater.end();
        }
    }
}
