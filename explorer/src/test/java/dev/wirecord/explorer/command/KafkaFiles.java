package dev.wirecord.explorer.command;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;
import org.apache.kafka.coordinator.group.generated.GroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.apache.kafka.metadata.util.BatchFileWriter;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.storage.internals.checkpoint.LeaderEpochCheckpointFile;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpointFile;
import org.apache.kafka.storage.internals.checkpoint.PartitionMetadataFile;
import org.apache.kafka.storage.internals.log.CompletedTxn;
import org.apache.kafka.storage.internals.log.EpochEntry;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.apache.kafka.storage.internals.log.ProducerStateManager;

/** A data folder as brokers have it, written by Kafka's own classes. */
final class KafkaFiles {

    static final Uuid TOPIC = Uuid.fromString("zgXY5FqsTzW8EPCAB8OaCQ");

    private static final long TIME = 1_700_000_000_000L;
    private static final long PRODUCER = 7;

    private final LogDirFailureChannel failures = new LogDirFailureChannel(1);

    private KafkaFiles() {}

    static void write(Path data) throws IOException {
        KafkaFiles files = new KafkaFiles();
        files.payments(Files.createDirectory(data.resolve("payments-0")).toFile());
        files.groups(
                Files.createDirectory(data.resolve("__consumer_offsets-12")).toFile());
        files.metadata(Files.createDirectory(data.resolve("__cluster_metadata-0")));
        new OffsetCheckpointFile(data.resolve("replication-offset-checkpoint").toFile(), files.failures)
                .write(Map.of(new TopicPartition("payments", 0), 6L));
    }

    /** The segment of a partition, with an entry in its indexes for each batch but the first. */
    private static LogSegment segment(File folder) throws IOException {
        LogConfig everyBatch = new LogConfig(Map.of("index.interval.bytes", 1));
        return LogSegment.open(folder, 0, everyBatch, Time.SYSTEM, 0, false);
    }

    private static SimpleRecord record(long time, String key, String value, Header... headers) {
        return new SimpleRecord(time, Utils.utf8(key), Utils.utf8(value), headers);
    }

    private void payments(File folder) throws IOException {
        try (LogSegment segment = segment(folder)) {
            segment.append(
                    1,
                    MemoryRecords.withTransactionalRecords(
                            0,
                            Compression.NONE,
                            PRODUCER,
                            (short) 3,
                            0,
                            0,
                            record(TIME, "order-1", "10 euros"),
                            record(TIME + 1, "order-2", "20 euros")));
            segment.append(
                    2,
                    MemoryRecords.withEndTransactionMarker(
                            2, TIME + 2, 0, PRODUCER, (short) 3, new EndTransactionMarker(ControlRecordType.ABORT, 0)));
            segment.updateTxnIndex(new CompletedTxn(PRODUCER, 0, 2, true), 3);
            RecordHeader header = new RecordHeader("trace", "abc".getBytes(StandardCharsets.UTF_8));
            segment.append(
                    3,
                    MemoryRecords.withRecords(
                            3, Compression.gzip().build(), record(TIME + 3, "order-3", "{\"euros\": 30}", header)));
            segment.append(4, old((byte) 1, 4));
            segment.append(5, old((byte) 0, 5));
        }
        ProducerStateManager.writeSnapshot(
                new File(folder, "00000000000000000006.snapshot"),
                Map.of(PRODUCER, new ProducerStateEntry(PRODUCER, (short) 3, 0, TIME + 2, OptionalLong.empty())),
                true);
        new LeaderEpochCheckpointFile(LeaderEpochCheckpointFile.newFile(folder), failures)
                .write(List.of(new EpochEntry(2, 4)));
        PartitionMetadataFile id = new PartitionMetadataFile(PartitionMetadataFile.newFile(folder), failures);
        id.record(TOPIC);
        id.maybeFlush();
    }

    private static MemoryRecords old(byte magic, long offset) {
        TimestampType time = magic == 0 ? TimestampType.NO_TIMESTAMP_TYPE : TimestampType.CREATE_TIME;
        return MemoryRecords.withRecords(
                magic,
                offset,
                Compression.NONE,
                time,
                record(magic == 0 ? -1 : TIME + offset, "order-" + offset, "magic " + magic));
    }

    private void groups(File folder) throws IOException {
        ApiMessage commit =
                new OffsetCommitKey().setGroup("billing").setTopic("payments").setPartition(0);
        OffsetCommitValue committed = new OffsetCommitValue()
                .setOffset(42)
                .setLeaderEpoch(1)
                .setMetadata("")
                .setCommitTimestamp(TIME);
        GroupMetadataValue.MemberMetadata member = new GroupMetadataValue.MemberMetadata()
                .setMemberId("m-1")
                .setClientId("me")
                .setClientHost("/127.0.0.1")
                .setSubscription(bytes(new Subscription(List.of("payments"))));
        GroupMetadataValue group = new GroupMetadataValue()
                .setProtocolType("consumer")
                .setGeneration(5)
                .setMembers(List.of(member));
        try (LogSegment segment = segment(folder)) {
            segment.append(
                    2,
                    MemoryRecords.withRecords(
                            0,
                            Compression.NONE,
                            record(commit, new ApiMessageAndVersion(committed, (short) 3)),
                            record(new GroupMetadataKey().setGroup("billing"), new ApiMessageAndVersion(group, (short)
                                    3)),
                            new SimpleRecord(TIME, key(commit), null)));
        }
    }

    private static byte[] bytes(Subscription subscription) {
        return Utils.toArray(ConsumerProtocol.serializeSubscription(subscription));
    }

    private static byte[] key(ApiMessage key) {
        return new GroupCoordinatorRecordSerde().serializeKey(CoordinatorRecord.tombstone(key));
    }

    private static SimpleRecord record(ApiMessage key, ApiMessageAndVersion value) {
        byte[] bytes = new GroupCoordinatorRecordSerde().serializeValue(CoordinatorRecord.record(key, value));
        return new SimpleRecord(TIME, key(key), bytes);
    }

    private void metadata(Path folder) throws IOException {
        try (BatchFileWriter snapshot =
                BatchFileWriter.open(folder.resolve("00000000000000000034-0000000001.checkpoint"))) {
            snapshot.append(new ApiMessageAndVersion(
                    new TopicRecord().setName("payments").setTopicId(TOPIC), (short) 0));
        }
    }
}
