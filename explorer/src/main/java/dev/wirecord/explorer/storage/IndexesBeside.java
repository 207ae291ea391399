package dev.wirecord.explorer.storage;

import dev.wirecord.record.RecordBatch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The indexes next to a segment, which are compared with it while it is read. */
final class IndexesBeside implements Closeable {

    private static final String LOG = ".log";

    /** An index that is wrong throughout is not listed entry by entry. */
    private static final int MOST_FAULTS = 10;

    private final List<Index<?>> indexes = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private final Report report;
    private final String segment;
    private int faults;

    /** @param segment what to call the segment */
    private IndexesBeside(Report report, String segment) {
        this.report = report;
        this.segment = segment;
    }

    /** The indexes next to a segment that are named like it. */
    static IndexesBeside of(Path segment, Report report) throws IOException {
        IndexesBeside beside = new IndexesBeside(report, "it");
        String name = String.valueOf(segment.getFileName());
        int end = name.indexOf(LOG);
        if (end >= 0) {
            beside.open(segment.resolveSibling(name.replace(LOG, ".index")), FileKind.OFFSET_INDEX);
            beside.open(segment.resolveSibling(name.replace(LOG, ".timeindex")), FileKind.TIME_INDEX);
            beside.open(segment.resolveSibling(name.replace(LOG, ".txnindex")), FileKind.TRANSACTION_INDEX);
        }
        return beside;
    }

    /** One index, to be compared with a segment. */
    static IndexesBeside only(Path index, FileKind kind, Report report) throws IOException {
        IndexesBeside beside = new IndexesBeside(report, "the segment");
        beside.open(index, kind);
        return beside;
    }

    private void open(Path index, FileKind kind) throws IOException {
        if (Files.isRegularFile(index)) {
            String name = String.valueOf(index.getFileName());
            names.add(name.substring(name.indexOf('.')));
            indexes.add(Index.open(index, kind, fault -> fault(name + ", " + fault)));
        }
    }

    private void fault(String sentence) {
        if (++faults <= MOST_FAULTS) {
            report.fault(sentence + ".");
        }
    }

    void compare(RecordBatch batch) throws IOException {
        for (Index<?> index : indexes) {
            index.compare(batch);
        }
    }

    /** Says whether they agree with the segment, which has ended. */
    void end() throws IOException {
        for (Index<?> index : indexes) {
            index.end();
        }
        if (faults > MOST_FAULTS) {
            report.fault((faults - MOST_FAULTS) + " more index entries do not match the segment.");
        } else if (faults == 0 && !names.isEmpty()) {
            report.say(
                    String.join(", ", names) + (names.size() == 1 ? " agrees" : " agree") + " with " + segment + ".");
        }
    }

    @Override
    public void close() throws IOException {
        for (Index<?> index : indexes) {
            index.close();
        }
    }
}
