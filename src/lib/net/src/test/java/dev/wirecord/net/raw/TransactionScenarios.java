package dev.wirecord.net.raw;

import static org.apache.kafka.common.protocol.ApiKeys.ADD_OFFSETS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.ADD_PARTITIONS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_PRODUCERS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.END_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.INIT_PRODUCER_ID;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;
import static org.apache.kafka.common.protocol.ApiKeys.TXN_OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.WRITE_TXN_MARKERS;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Scenarios of transactional producers. The transactional id is {@code $n}, and the producer is {@code $pid} with {@code $epoch}. */
final class TransactionScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario(
                    "transactions",
                    TransactionScenarios::transactions,
                    INIT_PRODUCER_ID,
                    ADD_PARTITIONS_TO_TXN,
                    ADD_OFFSETS_TO_TXN,
                    TXN_OFFSET_COMMIT,
                    END_TXN,
                    DESCRIBE_TRANSACTIONS,
                    LIST_TRANSACTIONS),
            new Scenario(
                    "fencing",
                    TransactionScenarios::fencing,
                    INIT_PRODUCER_ID,
                    ADD_PARTITIONS_TO_TXN,
                    ADD_OFFSETS_TO_TXN,
                    TXN_OFFSET_COMMIT,
                    END_TXN),
            new Scenario(
                    "transaction timeout",
                    TransactionScenarios::timeout,
                    INIT_PRODUCER_ID,
                    ADD_PARTITIONS_TO_TXN,
                    ADD_OFFSETS_TO_TXN,
                    END_TXN),
            new Scenario("transactional produce", TransactionScenarios::transactionalProduce, PRODUCE),
            new Scenario("markers", TransactionScenarios::markers, WRITE_TXN_MARKERS));

    private static final String PRODUCER = "transactional_id: '$n', producer_id: $pid, producer_epoch: $epoch";

    private TransactionScenarios() {}

    private static void init(Session s, String options) throws Exception {
        remember(s, s.send(INIT_PRODUCER_ID, "{transactional_id: '$n'" + options + "}"));
    }

    private static void remember(Session s, JsonNode response) {
        if (response.path("producer_id").asLong(-1) >= 0) {
            s.set("pid", response.path("producer_id"));
            s.set("epoch", response.path("producer_epoch"));
        }
    }

    private static void addPartitions(Session s, String topics) throws Exception {
        s.send(
                ADD_PARTITIONS_TO_TXN,
                s.version(ADD_PARTITIONS_TO_TXN) < 4
                        ? "{v3_and_below_transactional_id: '$n', v3_and_below_producer_id: $pid, v3_and_below_producer_epoch: $epoch, v3_and_below_topics: ["
                                + topics + "]}"
                        : "{transactions: [{" + PRODUCER + ", topics: [" + topics + "]}]}");
    }

    private static void addPartition(Session s) throws Exception {
        addPartitions(s, "{name: '$n', partitions: [0]}");
    }

    /** Uses the current time: after an old timestamp, the marker would start a new segment, and a fetch reads only one. */
    private static void write(Session s, int sequence) throws Exception {
        s.set(
                "batch",
                Batches.encode(Batches.at(System.currentTimeMillis())
                        .producer(Long.parseLong(s.get("pid")), Short.parseShort(s.get("epoch")), sequence)
                        .transactional(true)));
        s.send(PRODUCE, "{transactional_id: '$n', topic_data: [{name: '$n', partition_data: [{records: '$batch'}]}]}");
    }

    private static void commitOffset(Session s, String options, String partition) throws Exception {
        s.send(
                TXN_OFFSET_COMMIT,
                "{" + PRODUCER + ", group_id: '$n', " + options + "topics: [{name: '$n', partitions: [{" + partition
                        + "}]}]}");
    }

    /** Commits offsets of the group {@code $n} in a transaction, as each of the given members and as an unknown one. */
    static void commitAsMembers(Session s, String current, String stale) throws Exception {
        init(s, "");
        s.send(ADD_OFFSETS_TO_TXN, "{" + PRODUCER + ", group_id: '$n'}");
        for (String member : List.of(current, stale, "'unknown', generation_id_or_member_epoch: 1", "''")) {
            commitOffset(s, "member_id: " + member + ", ", "committed_offset: 1}, {partition_index: 5");
        }
        end(s, false);
    }

    private static JsonNode end(Session s, boolean commit) throws Exception {
        JsonNode response = s.send(END_TXN, "{" + PRODUCER + ", committed: " + commit + "}");
        awaitState(s, "(?!Prepare).*");
        return response;
    }

    private static void awaitState(Session s, String regex) throws Exception {
        s.await(
                DESCRIBE_TRANSACTIONS,
                "{transactional_ids: ['$n']}",
                response -> response.at("/transaction_states/0/transaction_state")
                        .asText()
                        .matches(regex));
    }

    private static void describe(Session s) throws Exception {
        s.send(DESCRIBE_TRANSACTIONS, "{transactional_ids: ['$n']}");
    }

    /** Sends every request of a transaction, for a producer that is expected to be rejected. */
    private static void sendAll(Session s) throws Exception {
        addPartition(s);
        s.send(ADD_OFFSETS_TO_TXN, "{" + PRODUCER + ", group_id: '$n'}");
        commitOffset(s, "", "committed_offset: 9");
        write(s, 1);
        end(s, true);
        end(s, false);
    }

    private static void transactions(Session s) throws Exception {
        s.createTopic(2);
        for (String invalid : List.of(
                "transactional_id: ''",
                "transactional_id: '$n', transaction_timeout_ms: 0",
                "transactional_id: '$n', transaction_timeout_ms: 900001")) {
            s.send(INIT_PRODUCER_ID, "{" + invalid + "}");
        }
        s.send(INIT_PRODUCER_ID, "{producer_id: 5}");
        s.send(INIT_PRODUCER_ID, "{producer_id: 5, producer_epoch: 5}");
        s.send(DESCRIBE_TRANSACTIONS, "{transactional_ids: ['$n', '$n', '']}");
        init(s, "");
        describe(s);
        end(s, true);
        remember(s, end(s, false));
        addPartitions(s, "{name: '$n', partitions: [0, 5]}, {name: '$n-unknown', partitions: [0]}");
        addPartitions(s, "{name: '$n', partitions: [0, 0]}");
        addPartitions(s, "{name: '$n', partitions: [0]}, {name: '$n', partitions: [0]}");
        if (s.version(ADD_PARTITIONS_TO_TXN) >= 4) {
            s.send(
                    ADD_PARTITIONS_TO_TXN,
                    "{transactions: [{" + PRODUCER
                            + ", verify_only: true, topics: [{name: '$n', partitions: [0, 1]}]}]}");
        }
        write(s, 0);
        s.send(ADD_OFFSETS_TO_TXN, "{" + PRODUCER + ", group_id: '$n'}");
        commitOffset(s, "", "committed_offset: 1");
        commitOffset(s, "", "partition_index: 5");
        commitOffset(s, "generation_id_or_member_epoch: 3, member_id: 'unknown', ", "committed_offset: 1");
        s.send(
                OFFSET_FETCH,
                "{require_stable: true, groups: [{group_id: '$n', topics: [{name: '$n', partition_indexes: [0]}]}]}");
        for (String filter : List.of(
                "",
                "state_filters: ['Ongoing', 'Unknown']",
                "state_filters: ['Empty']",
                "producer_id_filters: [$pid]",
                "duration_filter: 600000",
                "transactional_id_pattern: '$n'",
                // Only RE2 has the first of these, and only Java's syntax the second.
                "transactional_id_pattern: '(?P<id>$n)'",
                "transactional_id_pattern: '(?=x)$n'",
                "transactional_id_pattern: '('")) {
            s.sendAndFilter(LIST_TRANSACTIONS, "{" + filter + "}", "transaction_states");
        }
        JsonNode committed = end(s, true);
        end(s, true);
        end(s, false);
        remember(s, committed);
        describe(s);
        s.send(OFFSET_FETCH, "{groups: [{group_id: '$n'}]}");
        addPartition(s);
        describe(s);
        write(s, s.version(END_TXN) < 5 ? 1 : 0);
        end(s, false);
        DataScenarios.read(s, "isolation_level: 1, ", "");
    }

    private static void fencing(Session s) throws Exception {
        s.createTopic(1);
        s.set("pid", Long.MAX_VALUE);
        s.set("epoch", 0);
        sendAll(s);
        init(s, "");
        commitOffset(s, "", "committed_offset: 1");
        addPartition(s);
        write(s, 0);
        s.send(INIT_PRODUCER_ID, "{transactional_id: '$n'}");
        sendAll(s);
        s.send(INIT_PRODUCER_ID, "{" + PRODUCER + "}");
        init(s, "");
        // A producer bumps its own epoch, and retries.
        s.send(INIT_PRODUCER_ID, "{" + PRODUCER + "}");
        remember(s, s.send(INIT_PRODUCER_ID, "{" + PRODUCER + "}"));
        addPartition(s);
        if (s.version(INIT_PRODUCER_ID) >= 3) {
            s.send(INIT_PRODUCER_ID, "{transactional_id: '$n', producer_id: 123456789, producer_epoch: 0}");
            describe(s);
        }
        s.send(INIT_PRODUCER_ID, "{" + PRODUCER + "}");
        describe(s);
        init(s, "");
        addPartition(s);
        s.send(INIT_PRODUCER_ID, "{transactional_id: '$n', producer_id: $pid, producer_epoch: 0}");
        describe(s);
        s.set("pid", Long.MAX_VALUE);
        sendAll(s);
    }

    private static void timeout(Session s) throws Exception {
        s.createTopic(1);
        init(s, ", transaction_timeout_ms: 1");
        addPartition(s);
        awaitState(s, "CompleteAbort");
        describe(s);
        sendAll(s);
        describe(s);
        s.send(INIT_PRODUCER_ID, "{" + PRODUCER + "}");
        DataScenarios.read(s, "", "");
    }

    private static void transactionalProduce(Session s) throws Exception {
        s.createTopic(1);
        s.set("pid", Long.MAX_VALUE);
        s.set("epoch", 0);
        write(s, 0);
        init(s, "");
        // Before v12, the partition must have been added.
        write(s, 0);
        addPartition(s);
        write(s, 0);
        write(s, 5);
        DataScenarios.write(
                s,
                "outside",
                Batches.encode(
                        Batches.at(System.currentTimeMillis()).producer(Long.parseLong(s.get("pid")), (short) 0, 1)));
        DataScenarios.read(s, "isolation_level: 1, ", "");
        s.send(LIST_OFFSETS, "{isolation_level: 1, topics: [{name: '$n', partitions: [{timestamp: -1}]}]}");
        JsonNode committed = end(s, true);
        write(s, 1);
        remember(s, committed);
        write(s, 1);
    }

    private static void markers(Session s) throws Exception {
        s.createTopic(1);
        init(s, "");
        init(s, "");
        write(s, 0);
        for (String marker : List.of(
                "producer_epoch: 0",
                "producer_epoch: 1, coordinator_epoch: 5",
                "producer_epoch: 1, coordinator_epoch: 4")) {
            s.send(
                    WRITE_TXN_MARKERS,
                    "{markers: [{producer_id: $pid, " + marker
                            + ", topics: [{name: '$n', partition_indexes: [0, 1]}, {name: '$n-unknown', partition_indexes: [0]}]}]}");
        }
        DataScenarios.read(s, "isolation_level: 1, ", "");
        s.send(DESCRIBE_PRODUCERS, "{topics: [{name: '$n', partition_indexes: [0]}]}");
    }
}
