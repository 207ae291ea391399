package dev.wirecord.explorer.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.facts.NamedNumbers;
import dev.wirecord.explorer.json.NumbersForm;
import dev.wirecord.explorer.json.TreeJson;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Lists a segment: its records on a line each, or its batches part by part. */
final class SegmentListing {

    private final CodecRegistry registry;
    private final Explainer explainer;
    private final Selection selection;
    private final Report report;
    private final BatchTrees trees;
    private final String topic;
    private final RecordLines lines;
    private final RecordJson json;
    private long records;
    private long batches;
    private long first = -1;
    private long last = -1;
    private String lastFault = "";

    /** @param topic the topic of the segment; empty when nobody knows */
    SegmentListing(
            CodecRegistry registry,
            Explainer explainer,
            Selection selection,
            Report report,
            BatchTrees trees,
            String topic) {
        this.registry = registry;
        this.explainer = explainer;
        this.selection = selection;
        this.report = report;
        this.trees = trees;
        this.topic = topic;
        this.lines = new RecordLines(registry, explainer, topic, selection.whole());
        this.json = new RecordJson(explainer, topic, new MessageJson(selection.numbers()), new ReadableJson(registry));
    }

    /** @param baseOffset the lowest offset that the segment may have */
    void list(Path file, long baseOffset) throws IOException {
        try (SegmentFile segment = new SegmentFile(file, baseOffset, report);
                IndexesBeside indexes = IndexesBeside.of(file, report)) {
            long before = segment.lastOffset();
            for (Optional<RecordBatch> next = segment.next(); next.isPresent() && report.isRead(); ) {
                RecordBatch batch = next.get();
                if (!segment.isDamaged()) {
                    indexes.compare(batch);
                }
                if (batch.lastOffset() >= selection.from()) {
                    list(batch, before);
                }
                before = segment.lastOffset();
                next = segment.next();
            }
            if (report.isRead()) {
                end(segment, indexes);
            }
        }
    }

    private void end(SegmentFile segment, IndexesBeside indexes) throws IOException {
        report.say(
                batches == 0
                        ? "No records" + (selection.from() > 0 ? " from offset " + selection.from() + " on." : ".")
                        : count(records, "record") + " in " + count(batches, "batch")
                                + (records == 0 ? "." : ", offsets " + first + " to " + last + "."));
        if (!segment.isDamaged() && !segment.hasGrown()) {
            indexes.end();
        }
    }

    private static String count(long count, String what) {
        return count + " " + what + (count == 1 ? "" : what.endsWith("h") ? "es" : "s");
    }

    /** @param before the last offset before the batch */
    private void list(RecordBatch batch, long before) {
        batches++;
        try {
            batch.requireValid();
            if (batch.magic() < 2) {
                // The messages inside a compressed one have their own checksums, which opening a cursor verifies.
                batch.cursor().close();
            }
        } catch (CorruptBatchException e) {
            fault(e);
        }
        if (batch.lastOffset() <= before) {
            report.fault("The batch at byte " + batch.position() + " ends with offset " + batch.lastOffset()
                    + ", but offsets must increase beyond " + before + ".");
        }
        if (selection.trees()) {
            listTree(batch);
        } else {
            listRecords(batch.ignoringChecksum());
        }
    }

    private void listTree(RecordBatch batch) {
        report.add(
                () -> "Byte " + batch.position() + ":\n" + trees.text(batch.buffer(), topic),
                members -> addTree(batch, members));
        try {
            first = first < 0 ? batch.baseOffset() : first;
            last = batch.lastOffset();
            records += batch.recordCount();
        } catch (CorruptBatchException e) {
            // The old messages have to be decompressed for that.
            fault(e);
        }
    }

    private void addTree(RecordBatch batch, ObjectNode members) {
        members.put("position", batch.position());
        MessageTree tree = explainer.batches(batch.buffer(), topic);
        members.setAll(
                TreeJson.of(selection.numbers() == NumbersForm.NAME ? new NamedNumbers(registry).in(tree) : tree));
    }

    private void listRecords(RecordBatch batch) {
        Ends<Record> ends = new Ends<>(
                selection.atMost(),
                record -> report.add(() -> lines.of(record), members -> json.add(record, members)),
                count -> report.say(lines.leftOut(count)));
        try {
            for (Record record : batch) {
                if (record.offset() >= selection.from()) {
                    records++;
                    first = first < 0 ? record.offset() : first;
                    last = record.offset();
                    ends.add(record);
                }
            }
            ends.end();
        } catch (CorruptBatchException e) {
            ends.end();
            fault(e);
        }
    }

    /** Says it once: what is wrong with a header is found again when records are read. */
    private void fault(CorruptBatchException error) {
        String fault = "The " + error.getMessage() + ".";
        if (!fault.equals(lastFault)) {
            report.fault(fault);
        }
        lastFault = fault;
    }
}
