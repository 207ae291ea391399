package dev.wirecord.explorer.storage;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.SegmentReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/** The batches of a segment, also behind damage, of which it tells. */
final class SegmentFile implements Closeable {

    private final Path file;
    private final Report report;
    private final SegmentReader segment;
    private final long size;
    private long lastOffset;
    private boolean damaged;

    /** @param baseOffset the lowest offset that it may have */
    SegmentFile(Path file, long baseOffset, Report report) throws IOException {
        this.file = file;
        this.report = report;
        this.segment = SegmentReader.open(file);
        this.size = Files.size(file);
        this.lastOffset = baseOffset - 1;
    }

    /** The next batch; nothing at the end. */
    Optional<RecordBatch> next() throws IOException {
        while (true) {
            boolean isBroken = false;
            try {
                Optional<RecordBatch> next = segment.next();
                if (next.isPresent()) {
                    lastOffset = Math.max(lastOffset, next.get().lastOffset());
                    return next;
                }
            } catch (CorruptBatchException e) {
                isBroken = true;
                report.fault("The " + e.getMessage() + ".");
            }
            boolean isEnd = !isBroken && segment.partialBytes() == 0;
            if (isEnd || !isResumed(isBroken)) {
                if (segment.unusedBytes() > 0) {
                    report.say("The last batch is followed by " + segment.unusedBytes() + " preallocated zero bytes.");
                }
                return Optional.empty();
            }
        }
    }

    /** Whether there are batches behind what is none, which are next then. */
    private boolean isResumed(boolean isBroken) throws IOException {
        int end = segment.position();
        OptionalInt next = NextBatch.from(file, end, lastOffset);
        if (next.isPresent()) {
            if (next.getAsInt() > end) {
                damaged = true;
                report.fault("The " + (next.getAsInt() - end) + " bytes from byte " + end
                        + " on are not a valid batch. The next one starts at byte " + next.getAsInt() + ".");
            }
            segment.moveTo(next.getAsInt());
        } else if (isBroken) {
            damaged = true;
            report.fault("No batch follows in the " + (Files.size(file) - end) + " bytes from byte " + end + " on.");
        } else {
            report.say("The last " + segment.partialBytes()
                    + " bytes are a partial batch: the broker is still writing it, or crashed. Log recovery"
                    + " truncates them.");
        }
        return next.isPresent();
    }

    /** The last offset so far; before the first batch, the one before it. */
    long lastOffset() {
        return lastOffset;
    }

    /** Whether a broker has added batches meanwhile, of which indexes may know. */
    boolean hasGrown() throws IOException {
        return Files.size(file) > size;
    }

    /** Whether something was no batch. */
    boolean isDamaged() {
        return damaged;
    }

    @Override
    public void close() throws IOException {
        segment.close();
    }
}
