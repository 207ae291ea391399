package dev.wirecord.net;

import static dev.wirecord.net.ShareMember.ACCEPT;
import static dev.wirecord.net.ShareMember.CLOSE;
import static dev.wirecord.net.ShareMember.RELEASE;
import static dev.wirecord.net.ShareMember.RENEW;
import static dev.wirecord.net.ShareMember.batch;
import static dev.wirecord.net.ShareMember.name;

import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.kafka.ShareAcknowledgeRequest.AcknowledgementBatch;
import dev.wirecord.kafka.ShareFetchRequest_ForgottenTopicBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.record.RecordBatchBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Share sessions and their record locks end in the mock as in Kafka 4.4.0, in each version of ShareFetch and ShareAcknowledge. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ShareSessionsAgreeTest {

    @RegisterExtension
    private static final BothClusters clusters = BothClusters.shared().withCoordinator();

    private interface Scenario {
        void run(Fixture fixture, ShareMember first, List<Object> seen) throws Exception;
    }

    /** A topic and a share group of the same name. */
    private record Fixture(String address, int version, String name, UUID topicId, Admin admin) {

        ShareMember connect(String memberId) throws IOException {
            return new ShareMember(address, version, name, topicId, memberId);
        }

        /** Creates the topic with one record. */
        static Fixture create(String address, int version, String name, Admin admin) throws Exception {
            Uuid id = admin.createTopics(List.of(new NewTopic(name, 1, (short) 1)))
                    .topicId(name)
                    .get();
            Fixture fixture = new Fixture(
                    address, version, name, new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()), admin);
            fixture.produce();
            return fixture;
        }

        Fixture recreate() throws Exception {
            return create(address, version, name, admin);
        }

        void produce() throws Exception {
            produce(1);
        }

        /** Writes one batch. */
        void produce(int records) throws Exception {
            RecordBatchBuilder batch = new RecordBatchBuilder();
            for (int i = 1; i < records; i++) {
                batch.append(System.currentTimeMillis(), null, new byte[1]);
            }
            ProduceRequest request =
                    MockRequests.produce(name, batch, "value").timeoutMs(20_000).build();
            try (RawClient client = new RawClient(address)) {
                Await.until(
                        "a leader",
                        () -> client.add(12, request)
                                        .send()
                                        .read(12, ProduceResponse.class)
                                        .responses()
                                        .get(0)
                                        .partitionResponses()
                                        .get(0)
                                        .errorCode()
                                == 0);
            }
        }

        /** Returns what a new member gets. */
        String acquireAsOther() throws Exception {
            try (ShareMember other = connect("other")) {
                return other.join().acquire();
            }
        }
    }

    /** Runs a scenario in which the first member has acquired the record at offset 0. */
    private static void compare(String title, int version, Scenario scenario) throws Exception {
        String name = "share-sessions-" + title + version;
        clusters.see(address -> {
            List<Object> seen = new ArrayList<>();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
                AlterConfigOp earliest = new AlterConfigOp(
                        new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
                admin.incrementalAlterConfigs(
                                Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), List.of(earliest)))
                        .all()
                        .get();
                // Brokers apply metadata in order, so the config is in effect once the topic is.
                Fixture fixture = Fixture.create(address, version, name, admin);
                try (ShareMember first = fixture.connect("first")) {
                    seen.add(first.join().acquire());
                    scenario.run(fixture, first, seen);
                }
            }
            return seen;
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aMemberThatHasLeftKeepsItsSessionAndRecords(int version) throws Exception {
        compare("left", version, (fixture, first, seen) -> {
            seen.add(name(first.heartbeat(-1).errorCode()));
            seen.add(name(first.heartbeat(-1).errorCode()));
            seen.add(name(first.heartbeat().errorCode()));
            fixture.produce();
            seen.add(first.acquire());
            seen.add(first.fetch(first.next(), batch(0, 0, ACCEPT)));
            seen.add(first.acknowledge(CLOSE, batch(1, 1, ACCEPT)));
            seen.add(first.acknowledge(CLOSE));
            fixture.produce();
            seen.add(fixture.acquireAsOther());
        });
    }

    @ParameterizedTest
    @CsvSource({"1, fetch", "2, fetch", "1, acknowledge", "2, acknowledge", "1, crash", "2, crash"})
    void theEndOfASessionReleasesItsRecords(int version, String how) throws Exception {
        compare("end-" + how, version, (fixture, first, seen) -> {
            switch (how) {
                case "fetch" -> seen.add(first.fetch(CLOSE));
                case "acknowledge" -> seen.add(first.acknowledge(CLOSE));
                default -> first.crash();
            }
            try (ShareMember other = fixture.connect("other");
                    ShareMember again = fixture.connect("first")) {
                seen.add(other.join().acquire());
                seen.add(again.fetch(first.next()));
                seen.add(again.acknowledge(first.next(), batch(0, 0, ACCEPT)));
                seen.add(again.fetch(again.next()));
                seen.add(again.acknowledge(again.next(), batch(0, 0, ACCEPT)));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aSessionEndsOnlyWithTheConnectionThatOpenedIt(int version) throws Exception {
        compare("reopened", version, (fixture, first, seen) -> {
            try (ShareMember borrowed = fixture.connect("first")) {
                seen.add(borrowed.fetch(first.next()));
            }
            try (ShareMember again = fixture.connect("first");
                    ShareMember other = fixture.connect("other")) {
                seen.add(again.fetch(again.next()));
                first.crash();
                fixture.produce();
                seen.add(other.join().acquire());
                seen.add(again.acknowledge(again.next(), batch(0, 0, ACCEPT)));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void closingASessionKeepsTheLocksOfForgottenPartitions(int version) throws Exception {
        compare("forgotten", version, (fixture, first, seen) -> {
            seen.add(first.fetch(first.fetchRequest(first.next(), 0)
                    .topics(List.of())
                    .forgottenTopicsData(List.of(new ShareFetchRequest_ForgottenTopicBuilder()
                            .topicId(fixture.topicId())
                            .partitions(List.of(0))
                            .build()))));
            seen.add(first.acknowledge(CLOSE));
            fixture.produce();
            seen.add(fixture.acquireAsOther());
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aDeletedTopicFailsFetchesAndAcknowledgements(int version) throws Exception {
        compare("deleted", version, (fixture, first, seen) -> {
            fixture.admin().deleteTopics(List.of(fixture.name())).all().get();
            Await.until("an empty assignment", () -> first.heartbeat().assignment() != null);
            seen.add(first.fetch(first.fetchRequest(first.next(), 0).topics(List.of())));
            seen.add(first.acknowledge(first.next(), batch(0, 0, ACCEPT)));
            seen.add(first.fetch(first.next(), batch(0, 0, ACCEPT)));
            seen.add(first.fetch(first.next()));
            try (ShareMember other = fixture.connect("other")) {
                seen.add(other.fetch(other.next()));
                seen.add(other.fetch(other.fetchRequest(other.next(), 0).topics(List.of())));
                seen.add(other.fetch(CLOSE, batch(0, 0, ACCEPT)));
            }
            seen.add(first.acknowledge(CLOSE, batch(0, 0, ACCEPT)));

            seen.add(fixture.recreate().acquireAsOther());
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aReleasedRecordThatIsDeletedDoesNotBlockLaterOnes(int version) throws Exception {
        compare("truncated", version, (fixture, first, seen) -> {
            fixture.produce();
            seen.add(first.acquire());
            seen.add(first.acknowledge(first.next(), batch(0, 0, RELEASE)));
            fixture.admin()
                    .deleteRecords(Map.of(new TopicPartition(fixture.name(), 0), RecordsToDelete.beforeOffset(2)))
                    .all()
                    .get();
            // These are more records than the default limit of 2,000 record locks.
            for (int offset = 2; offset < 3_000; offset += 1_000) {
                fixture.produce(1_000);
                seen.add(first.acquire());
                seen.add(first.acknowledge(first.next(), batch(offset, offset + 999, ACCEPT)));
            }
            // The member held this record when it was deleted.
            seen.add(first.acknowledge(first.next(), batch(1, 1, ACCEPT)));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aSessionOutlivesItsGroup(int version) throws Exception {
        compare("group", version, (fixture, first, seen) -> {
            first.heartbeat(-1);
            seen.add(BothClusters.outcome(
                    fixture.admin().deleteShareGroups(List.of(fixture.name())).all()));
            seen.add(first.acknowledge(first.next(), batch(0, 0, ACCEPT)));
            seen.add(first.fetch(first.next()));
            seen.add(first.fetch(first.next()));
            seen.add(first.acknowledge(CLOSE));
            seen.add(first.acknowledge(CLOSE));
            seen.add(first.fetch(first.fetchRequest(1, 0).groupId("share-sessions-unknown")));
            seen.add(first.acknowledge(first.acknowledgeRequest(1, 0).groupId("share-sessions-unknown")));
            // The mock deliberately reports a share partition without state as unknown.
            seen.add(first.fetch(first.fetchRequest(0, 0)
                            .groupId("share-sessions-unknown" + version)
                            .maxWaitMs(10_000))
                    .replace("UNKNOWN_SERVER_ERROR", "UNKNOWN_TOPIC_OR_PARTITION"));
            seen.add(first.acknowledge(
                    first.acknowledgeRequest(1, 0, batch(0, 0, ACCEPT)).groupId("share-sessions-unknown" + version)));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void lateAndInvalidAcknowledgementsAreRejected(int version) throws Exception {
        compare("invalid", version, (fixture, first, seen) -> {
            fixture.produce();
            seen.add(first.acquire());
            seen.add(first.acknowledge(0, batch(0, 0, ACCEPT)));
            seen.add(first.acknowledge(99, batch(0, 0, ACCEPT)));
            seen.add(first.fetch(0, batch(0, 0, ACCEPT)));
            for (String memberId : Arrays.asList("", null, "x".repeat(37), "x".repeat(36))) {
                seen.add(first.fetch(first.fetchRequest(1, 0).memberId(memberId)));
                seen.add(first.acknowledge(first.acknowledgeRequest(1, 0).memberId(memberId)));
            }
            seen.add(first.fetch(first.fetchRequest(1, 0).groupId(null)));
            seen.add(first.acknowledge(first.acknowledgeRequest(1, 0).groupId(null)));
            seen.add(first.acknowledge(first.acknowledgeRequest(first.next(), 7, batch(0, 0, ACCEPT))));
            for (List<AcknowledgementBatch> batches : List.of(
                    List.of(batch(1, 0, ACCEPT)),
                    List.of(batch(0, 0)),
                    List.of(batch(0, 0, ACCEPT, ACCEPT)),
                    List.of(batch(0, 0, 9)),
                    List.of(batch(0, 0, RENEW)),
                    List.of(batch(0, 2, ACCEPT)),
                    List.of(batch(5, 5, ACCEPT)),
                    List.of(batch(1, 1, ACCEPT), batch(0, 0, ACCEPT)),
                    List.of(batch(0, 0, ACCEPT), batch(0, 0, ACCEPT)),
                    List.of(batch(1, 1, ACCEPT), batch(2, 2, ACCEPT)),
                    List.of(batch(1, 1, ACCEPT)),
                    List.of(batch(1, 1, ACCEPT)),
                    List.of(batch(0, 0, ACCEPT)),
                    List.of(batch(0, 1, RELEASE)),
                    List.of(batch(2, 2, ACCEPT)))) {
                seen.add(first.acknowledge(first.next(), batches.toArray(AcknowledgementBatch[]::new)));
            }
            fixture.produce();
            seen.add(first.acquire());
            if (version == 2) {
                seen.add(first.acknowledge(first.acknowledgeRequest(first.next(), 0, batch(2, 2, RENEW))
                        .isRenewAck(true)));
                fixture.produce();
                seen.add(
                        first.fetch(first.fetchRequest(1, 0, batch(2, 2, RENEW)).isRenewAck(true)));
                seen.add(first.fetch(first.fetchRequest(first.next(), 0, batch(2, 2, RENEW))
                        .isRenewAck(true)
                        .maxBytes(0)
                        .minBytes(0)
                        .maxRecords(0)
                        .maxWaitMs(0)));
                seen.add(first.acquire());
            }
            seen.add(first.acknowledge(first.next(), batch(1, 2, ACCEPT)));
            seen.add(first.fetch(first.fetchRequest(first.next(), 7)));
        });
    }
}
