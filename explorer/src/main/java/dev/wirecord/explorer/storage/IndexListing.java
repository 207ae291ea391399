package dev.wirecord.explorer.storage;

import dev.wirecord.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Lists the entries of an index, and compares them with the segment next to it. */
final class IndexListing {

    private final Selection selection;
    private final Report report;

    IndexListing(Selection selection, Report report) {
        this.selection = selection;
        this.report = report;
    }

    void list(Path index, FileKind kind) throws IOException {
        Ends<IndexEntry> ends = new Ends<>(
                selection.atMost(),
                entry -> report.add(entry::text, entry::addTo),
                count -> report.say("... " + count + " more"));
        long count = 0;
        try (IndexReader<?> entries = Index.entries(index, kind)) {
            for (Optional<? extends IndexEntry> next = entries.next(); next.isPresent(); next = entries.next()) {
                if (!report.isRead()) {
                    return;
                }
                ends.add(next.get());
                count++;
            }
            ends.end();
            if (entries.partialBytes() > 0) {
                report.fault("The last " + entries.partialBytes() + " bytes are a truncated entry.");
            }
        }
        report.say(count == 0 ? "It has no entries." : count == 1 ? "1 entry." : count + " entries.");
    }

    /** Compares an index with its segment, if that is there. */
    void compare(Path index, FileKind kind) throws IOException {
        String name = String.valueOf(index.getFileName());
        Path segment = index.resolveSibling(name.replaceFirst("\\.(time|txn)?index", ".log"));
        if (!Files.isRegularFile(segment)) {
            return;
        }
        try (SegmentFile batches = new SegmentFile(segment, FileKind.baseOffset(segment), report);
                IndexesBeside compared = IndexesBeside.only(index, kind, report)) {
            for (Optional<RecordBatch> next = batches.next();
                    next.isPresent() && !batches.isDamaged();
                    next = batches.next()) {
                compared.compare(next.get());
            }
            if (!batches.isDamaged() && !batches.hasGrown()) {
                compared.end();
            }
        }
    }
}
