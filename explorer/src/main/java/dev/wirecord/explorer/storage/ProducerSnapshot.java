package dev.wirecord.explorer.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** Lists what a broker knows of the producers of a partition: their last batches, which it does not take twice. */
final class ProducerSnapshot {

    private static final int VERSION = 1;
    private static final int HEADER = 10;
    private static final int BEHIND_CHECKSUM = 6;
    private static final int ENTRY = 46;

    private ProducerSnapshot() {}

    static void list(Path file, Selection selection, Report report) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        if (bytes.remaining() < HEADER) {
            report.fault("It has " + bytes.remaining() + " bytes, and is truncated.");
            return;
        }
        int version = bytes.getShort();
        if (version != VERSION) {
            report.fault("The snapshot version must be " + VERSION + ", but was " + version + ".");
            return;
        }
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.array(), BEHIND_CHECKSUM, bytes.limit() - BEHIND_CHECKSUM);
        if ((int) checksum.getValue() != bytes.getInt()) {
            report.fault("Checksum mismatch: the snapshot is corrupt.");
        }
        int count = bytes.getInt();
        Ends<Producer> ends = new Ends<>(
                selection.atMost(),
                producer -> report.add(producer::text, producer::addTo),
                left -> report.say("... " + left + " more"));
        for (int i = 0; i < count && bytes.remaining() >= ENTRY; i++) {
            ends.add(Producer.read(bytes));
        }
        ends.end();
        if (count < 0 || HEADER + (long) count * ENTRY != bytes.limit()) {
            report.fault(
                    "It declares " + count + " producers, but has bytes for " + (bytes.limit() - HEADER) / ENTRY + ".");
        }
        report.say(count == 1 ? "1 producer." : count + " producers.");
    }

    /**
     * A producer.
     *
     * @param lastOffset the last offset of its last batch; -1 when there is none left
     * @param transactionStart the first offset of the transaction that it has open; -1 without one
     */
    private record Producer(
            long id,
            short epoch,
            int lastSequence,
            long lastOffset,
            int offsetDelta,
            long timestamp,
            int coordinatorEpoch,
            long transactionStart) {

        static Producer read(ByteBuffer bytes) {
            return new Producer(
                    bytes.getLong(),
                    bytes.getShort(),
                    bytes.getInt(),
                    bytes.getLong(),
                    bytes.getInt(),
                    bytes.getLong(),
                    bytes.getInt(),
                    bytes.getLong());
        }

        String text() {
            return "producer " + id + " epoch " + epoch + ", last timestamp "
                    + RecordLines.time(timestamp).strip()
                    + (lastSequence < 0 ? "" : ", sequence " + lastSequence + " at offset " + lastOffset)
                    + (transactionStart < 0 ? "" : ", in a transaction since offset " + transactionStart);
        }

        void addTo(ObjectNode json) {
            json.put("producerId", id)
                    .put("epoch", epoch)
                    .put("lastSequence", lastSequence)
                    .put("lastOffset", lastOffset)
                    .put("offsetDelta", offsetDelta)
                    .put("timestamp", timestamp)
                    .put("coordinatorEpoch", coordinatorEpoch)
                    .put("currentTxnFirstOffset", transactionStart);
        }
    }
}
