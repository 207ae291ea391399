package dev.wirecord.explorer.timeline;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.explorer.conversation.ExchangeFacts;
import dev.wirecord.explorer.schemas.WrittenSchemas;
import dev.wirecord.explorer.site.Asset;
import dev.wirecord.explorer.site.Templates;
import dev.wirecord.explorer.storage.FrameRecords;
import dev.wirecord.explorer.storage.TopicMessages;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Writes the pages of a conversation into a folder, which works when it is opened as a file. Frames are written as they come, so
 * that the memory does not grow with the conversation. What is too much for a page is counted and said.
 */
public final class TimelinePages implements Closeable {

    /** The page to open. */
    public static final String INDEX = "index.html";

    private static final List<Asset> ASSETS = List.of(
            Asset.STYLE,
            Asset.SCRIPT,
            Asset.THEME,
            Asset.ICON,
            Asset.EXPLAINER,
            Asset.TIMELINE_STYLE,
            Asset.TIMELINE_SCRIPT);

    private final CodecRegistry registry;
    private final boolean withValues;
    private final Redactor redactor;
    private final FrameRecords records;
    private final Path folder;
    private final Limits limits;
    private final FrameScripts scripts;
    private final List<Said> said = new ArrayList<>();
    private int troubles;
    private long leftOut;

    /**
     * Begins to write.
     *
     * @param registry knows the APIs
     * @param withValues whether the readers may see the values and headers of records; secrets they never see
     * @param folder is created when there is something to write
     */
    public TimelinePages(CodecRegistry registry, boolean withValues, Path folder) {
        this(registry, withValues, folder, Limits.DEFAULT);
    }

    /** Creates pages that also list the decoded records of the given topics. */
    public TimelinePages(CodecRegistry registry, boolean withValues, Path folder, TopicMessages topics) {
        this(registry, withValues, folder, topics, Limits.DEFAULT);
    }

    TimelinePages(CodecRegistry registry, boolean withValues, Path folder, Limits limits) {
        this(registry, withValues, folder, TopicMessages.none(), limits);
    }

    private TimelinePages(
            CodecRegistry registry, boolean withValues, Path folder, TopicMessages topics, Limits limits) {
        this.registry = registry;
        this.withValues = withValues;
        this.redactor = withValues ? new Redactor(registry).withRecordValues() : new Redactor(registry);
        this.records = new FrameRecords(registry, topics);
        this.folder = folder;
        this.limits = limits;
        this.scripts = new FrameScripts(folder, limits);
    }

    /** Takes the next exchange. */
    public void add(Exchange exchange) throws IOException {
        Said next = new Said(ExchangeFacts.of(registry, exchange), Outcome.of(exchange), "");
        if (said.size() >= limits.exchanges() + troubles) {
            if (!next.isTrouble() || troubles >= limits.troubles()) {
                leftOut++;
                return;
            }
            troubles++;
        }
        said.add(exchange.isToken() ? next : next.at(frames(exchange)));
    }

    private String frames(Exchange exchange) throws IOException {
        RecordsText decoded = new RecordsText(scripts.maxWholeSize());
        records.lines(exchange, redactor, decoded::add);
        return scripts.add(exchange.id(), redactor.request(exchange), redactor.answer(exchange), decoded.toString());
    }

    /** How many exchanges are in the pages. */
    public int size() {
        return said.size();
    }

    /**
     * Writes the list, when there is anything to list.
     *
     * @param notes what the file does not tell, a sentence each
     * @return the same, and what is not in the pages
     */
    public List<String> finish(List<String> notes) throws IOException {
        List<String> all = new ArrayList<>(notes);
        if (said.isEmpty()) {
            return all;
        }
        scripts.finish();
        if (leftOut > 0) {
            all.add(0, leftOut());
        }
        Timeline page = Timeline.of(said, all, withValues, ZoneId.systemDefault());
        write(INDEX, Templates.render("timeline", Map.of("page", page)).getBytes(StandardCharsets.UTF_8));
        write("assets/schemas.js", WrittenSchemas.script(registry).getBytes(StandardCharsets.UTF_8));
        for (Asset asset : ASSETS) {
            write(asset.path(), asset.bytes());
        }
        return all;
    }

    private String leftOut() {
        return Counts.of(leftOut + said.size(), "request") + " are too many for a page: these are the first "
                + Counts.of(limits.exchanges(), "request")
                + (troubles == 0
                        ? ""
                        : ", and " + Counts.of(troubles, "later one") + " with an error or without an answer")
                + ". With --only, the page has those of some APIs.";
    }

    private void write(String path, byte[] content) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.write(file, content);
    }

    /** Ends the scripts when the list cannot be written. */
    @Override
    public void close() throws IOException {
        scripts.close();
    }
}
