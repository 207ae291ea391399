package dev.wirecord.net.raw;

import static dev.wirecord.net.raw.Batches.at;
import static dev.wirecord.net.raw.Batches.encode;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_RECORDS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_PRODUCERS;
import static org.apache.kafka.common.protocol.ApiKeys.FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.INIT_PRODUCER_ID;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FOR_LEADER_EPOCH;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordBatchBuilder;
import java.util.Base64;
import java.util.List;

/** Scenarios that write and read records. */
final class DataScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("produce", DataScenarios::produce, PRODUCE),
            new Scenario("invalid batches", DataScenarios::invalidBatches, PRODUCE),
            new Scenario("topic configs", DataScenarios::topicConfigs, PRODUCE),
            new Scenario("idempotence", DataScenarios::idempotence, PRODUCE, DESCRIBE_PRODUCERS),
            new Scenario("fetch", DataScenarios::fetch, FETCH),
            new Scenario("offsets", DataScenarios::offsets, LIST_OFFSETS, DELETE_RECORDS, OFFSET_FOR_LEADER_EPOCH));

    private static final long FUTURE = Long.MAX_VALUE / 2;

    private DataScenarios() {}

    /** Produces to partition 0 of {@code $n}. The label stands for the records in a failure message. */
    static void write(Session s, String label, String records) throws Exception {
        s.set(label, records);
        s.send(PRODUCE, "{topic_data: [{name: '$n', partition_data: [{records: '$" + label + "'}]}]}");
    }

    static void read(Session s, String options, String partition) throws Exception {
        s.send(FETCH, "{" + options + "topics: [{topic: '$n', partitions: [{" + partition + "}]}]}");
    }

    private static void produce(Session s) throws Exception {
        s.createTopic(1);
        for (Compression compression : Compression.values()) {
            write(s, compression.name(), encode(at(compression, 10, 30, 20)));
        }
        s.set("one", encode(at(1)));
        s.set("two", encode(at(1, 2)));
        String valid = "{name: '$n', partition_data: [{records: '$one'}]}";
        s.send(PRODUCE, "{acks: 1, topic_data: [" + valid + "]}");
        s.send(
                PRODUCE,
                "{acks: 2, topic_data: [" + valid + ", {name: '$n-unknown', partition_data: [{records: '$one'}]}]}");
        s.send(PRODUCE, "{acks: 0, topic_data: [{name: '$n-unknown', partition_data: [{records: '$one'}]}]}");
        s.send(PRODUCE, "{topic_data: [{name: '$n-unknown', partition_data: [{records: '$one'}]}, " + valid + "]}");
        s.send(
                PRODUCE,
                "{topic_data: [{name: '$n', partition_data: [{index: 1, records: '$one'}, {index: -1, records: '$one'}]}]}");
        s.send(PRODUCE, "{topic_data: [{name: 'not valid', partition_data: [{records: '$one'}]}]}");
        s.send(PRODUCE, "{topic_data: []}");
        s.send(PRODUCE, "{topic_data: [{name: '$n', partition_data: []}]}");
        s.send(PRODUCE, "{topic_data: [{name: '$n', partition_data: [{records: '$one'}, {records: '$two'}]}]}");
        s.send(PRODUCE, "{topic_data: [{name: '$n', partition_data: [{records: '$two'}]}, " + valid + "]}");
        if (s.version(PRODUCE) < 13) {
            for (String internal : List.of("__consumer_offsets", "__transaction_state")) {
                s.send(PRODUCE, "{topic_data: [{name: '" + internal + "', partition_data: [{records: '$one'}]}]}");
            }
        }
        for (Compression compression : List.of(Compression.NONE, Compression.GZIP)) {
            write(
                    s,
                    "noMax" + compression,
                    encode(at(compression, 50, 70, 60), batch -> batch.putLong(Batches.MAX_TIMESTAMP, -1)));
        }
        write(s, "wrongMax", encode(at(80), batch -> batch.putLong(Batches.MAX_TIMESTAMP, FUTURE)));
        write(s, "noTimestamp", encode(at(-1)));
        read(s, "", "");
        s.send(LIST_OFFSETS, "{topics: [{name: '$n', partitions: [{timestamp: 65}]}]}");
    }

    private static void invalidBatches(Session s) throws Exception {
        s.createTopic(1);
        write(s, "valid", encode(at(1)));
        byte[] valid = Base64.getDecoder().decode(s.get("valid"));
        write(s, "empty", "");
        // Null records are omitted: Kafka 4.4.0 never responds to them.
        write(s, "truncated", s.get("valid").substring(0, 88));
        byte[] twice = new byte[2 * valid.length];
        System.arraycopy(valid, 0, twice, 0, valid.length);
        System.arraycopy(valid, 0, twice, valid.length, valid.length);
        write(s, "twoBatches", Base64.getEncoder().encodeToString(twice));
        write(s, "wrongCrc", encode(at(1), batch -> batch.putInt(Batches.CRC, 1)));
        write(s, "magic1", encode(at(1), batch -> batch.put(Batches.MAGIC, (byte) 1)));
        write(s, "magic3", encode(at(1), batch -> batch.put(Batches.MAGIC, (byte) 3)));
        write(s, "baseOffset", encode(at(1), batch -> batch.putLong(0, 5)));
        write(s, "offsetDelta", encode(at(1, 2), batch -> batch.putInt(Batches.LAST_OFFSET_DELTA, 5)));
        write(s, "noRecords", encode(at(1), batch -> batch.putInt(Batches.RECORD_COUNT, 0)));
        write(s, "control", encode(at(1), batch -> batch.putShort(Batches.ATTRIBUTES, (short) 0x20)));
        write(s, "appendTime", encode(at(1), batch -> batch.putShort(Batches.ATTRIBUTES, (short) 0x08)));
        write(s, "noSequence", encode(at(1), batch -> batch.putLong(Batches.PRODUCER_ID, 1)));
        write(
                s,
                "noTransactionalId",
                encode(at(1).producer(Long.MAX_VALUE, (short) 0, 0).transactional(true)));
        write(s, "future", encode(at(1, FUTURE, 2, FUTURE)));
        write(s, "compressedFuture", encode(at(Compression.GZIP, 1, FUTURE)));
        read(s, "", "");
    }

    private static void topicConfigs(Session s) throws Exception {
        s.createTopic("$n", 1, """
                {name: 'cleanup.policy', value: 'compact'}, {name: 'max.message.bytes', value: '200'},
                {name: 'min.insync.replicas', value: '2'}, {name: 'compression.type', value: 'gzip'},
                {name: 'message.timestamp.type', value: '%s'}""".formatted(s.version(PRODUCE) % 2 == 0 ? "CreateTime" : "LogAppendTime"));
        write(s, "valid", encode(at(1, 2)));
        write(
                s,
                "noKey",
                encode(at(1).append(2, null, new byte[1])
                        .append(3, new byte[1], null)
                        .append(4, null, new byte[1])));
        write(s, "noKeyAndFuture", encode(at(FUTURE).append(2, null, new byte[1])));
        write(s, "tooLarge", encode(new RecordBatchBuilder().append(1, new byte[1], new byte[200])));
        read(s, "", "");
        s.send(DELETE_RECORDS, "{topics: [{name: '$n', partitions: [{offset: 1}]}]}");
    }

    private static void idempotence(Session s) throws Exception {
        s.createTopic(1);
        long producer = s.send(INIT_PRODUCER_ID, "{}").path("producer_id").asLong();
        // Epoch and sequence:  the first batch, its retry, a gap, the next, new epochs, an old epoch.
        for (int[] batch : new int[][] {{0, 0}, {0, 0}, {0, 3}, {0, 2}, {0, 0}, {0, 1}, {1, 4}, {1, 0}, {0, 4}}) {
            write(
                    s,
                    "epoch" + batch[0] + "sequence" + batch[1],
                    encode(at(1, 2).producer(producer, (short) batch[0], batch[1])));
        }
        long other = s.send(INIT_PRODUCER_ID, "{}").path("producer_id").asLong();
        write(s, "unknownProducer", encode(at(3).producer(other, (short) 0, 7)));
        s.send(DESCRIBE_PRODUCERS, """
                {topics: [{name: '$n', partition_indexes: [0, 0, 1]}, {name: '$n-unknown', partition_indexes: [0]},
                 {name: 'not valid', partition_indexes: [0]}]}""");
    }

    private static void fetch(Session s) throws Exception {
        s.createTopic(1);
        read(s, "", "");
        write(s, "first", encode(at(1, 2)));
        write(s, "second", encode(at(3)));
        for (String partition : List.of(
                "",
                "fetch_offset: 1",
                "fetch_offset: 3",
                "fetch_offset: 4",
                "fetch_offset: -1",
                "partition_max_bytes: 1",
                "partition: 1",
                "current_leader_epoch: 0",
                "current_leader_epoch: 1",
                "current_leader_epoch: -2",
                "fetch_offset: 3, last_fetched_epoch: 0",
                "fetch_offset: 4, last_fetched_epoch: 0",
                "last_fetched_epoch: 1")) {
            read(s, "", partition);
        }
        read(s, "isolation_level: 1, ", "");
        read(s, "isolation_level: 1, ", "fetch_offset: 3");
        read(s, "max_bytes: 1, ", "");
        s.send(FETCH, "{topics: []}");
        s.send(FETCH, "{topics: [{topic: '$n-unknown', partitions: [{}]}]}");
        s.send(FETCH, "{topics: [{topic: '$n', partitions: [{fetch_offset: 0}, {fetch_offset: 2}]}]}");
        JsonNode session =
                s.send(FETCH, "{session_epoch: 0, topics: [{topic: '$n', partitions: [{fetch_offset: 3}]}]}");
        s.set("session", session.path("session_id").asInt());
        s.send(FETCH, "{session_id: $session, session_epoch: 1}");
        s.send(FETCH, "{session_id: $session, session_epoch: 1}");
        write(s, "zstd", encode(at(Compression.ZSTD, 4)));
        s.send(FETCH, "{session_id: $session, session_epoch: 2}");
        s.send(
                FETCH,
                "{session_id: $session, session_epoch: 3, forgotten_topics_data: [{topic: '$n', partitions: [0]}]}");
        s.send(FETCH, "{session_id: $session, session_epoch: 4}");
        s.createTopic("$n-zstd", 1, "{name: 'compression.type', value: 'zstd'}");
        s.send(FETCH, "{topics: [{topic: '$n-zstd', partitions: [{}]}]}");
    }

    private static void offsets(Session s) throws Exception {
        s.createTopic(1);
        listOffsets(s);
        write(s, "first", encode(at(10, 30, 20)));
        write(s, "second", encode(at(25)));
        listOffsets(s);
        for (String partitions : List.of(
                "{offset: 1}",
                "{offset: 0}",
                "{offset: 9}",
                "{offset: -2}",
                "{partition_index: 1}",
                "{offset: 1}, {offset: 2}")) {
            s.send(DELETE_RECORDS, "{topics: [{name: '$n', partitions: [" + partitions + "]}]}");
        }
        s.send(
                DELETE_RECORDS,
                "{topics: [{name: '$n-unknown', partitions: [{}]}, {name: '__consumer_offsets', partitions: [{}]}]}");
        listOffsets(s);
        for (String partitions :
                List.of("{partition_index: 1}", "{current_leader_epoch: 1}", "{timestamp: -1}, {timestamp: -2}")) {
            s.send(
                    LIST_OFFSETS,
                    "{topics: [{name: '$n', partitions: [" + partitions
                            + "]}, {name: '$n-unknown', partitions: [{}]}]}");
        }
        s.send(
                LIST_OFFSETS,
                "{topics: [{name: '$n', partitions: [{timestamp: -1}]}, {name: '$n', partitions: [{timestamp: -2}]}]}");
        for (String partitions : List.of(
                "{leader_epoch: 0}",
                "{leader_epoch: 1}",
                "{leader_epoch: -1}",
                "{current_leader_epoch: 1}",
                "{partition: 1}",
                "{}, {}")) {
            s.send(
                    OFFSET_FOR_LEADER_EPOCH,
                    "{topics: [{topic: '$n', partitions: [" + partitions
                            + "]}, {topic: '$n-unknown', partitions: [{}]}]}");
        }
        s.send(DELETE_RECORDS, "{topics: [{name: '$n', partitions: [{offset: -1}]}]}");
    }

    private static void listOffsets(Session s) throws Exception {
        for (long timestamp : new long[] {-7, -6, -5, -4, -3, -2, -1, 0, 15, 31}) {
            s.send(LIST_OFFSETS, "{topics: [{name: '$n', partitions: [{timestamp: " + timestamp + "}]}]}");
        }
    }
}
