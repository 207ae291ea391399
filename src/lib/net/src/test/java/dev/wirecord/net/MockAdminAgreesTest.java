package dev.wirecord.net;

import static dev.wirecord.net.BothClusters.outcome;

import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.net.clients.AdminMethods;
import dev.wirecord.net.clients.Await;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka's admin client gets the same results and errors from the mock as from a broker of Kafka 4.4.0. */
@Tag("slow")
class MockAdminAgreesTest {

    @RegisterExtension
    private static final BothClusters clusters = BothClusters.dedicated();

    @Test
    void topicsAreCreatedOrNot() throws Exception {
        clusters.ask((admin, seen) -> {
            List<NewTopic> topics = List.of(
                    new NewTopic("made", 3, (short) 1),
                    new NewTopic("made", 1, (short) 1),
                    new NewTopic("made.dot", Optional.empty(), Optional.empty()),
                    new NewTopic("made_dot", 1, (short) 1),
                    new NewTopic("not a name", 1, (short) 1),
                    new NewTopic(".", 1, (short) 1),
                    new NewTopic("x".repeat(250), 1, (short) 1),
                    new NewTopic("none", 0, (short) 1),
                    new NewTopic("many", 1, (short) 2),
                    new NewTopic("few", 1, (short) 0),
                    new NewTopic("chosen", Map.of(0, List.of(1), 1, List.of(1))),
                    new NewTopic("elsewhere", Map.of(0, List.of(7))),
                    new NewTopic("gap", Map.of(1, List.of(1))),
                    new NewTopic("twice", Map.of(0, List.of(1, 1))),
                    new NewTopic("nowhere", Map.of(0, List.of())),
                    new NewTopic("option", 1, (short) 1).configs(Map.of("nope", "1")),
                    new NewTopic("value", 1, (short) 1).configs(Map.of("retention.ms", "soon")),
                    new NewTopic("small", 1, (short) 1).configs(Map.of("retention.ms", "-7")),
                    new NewTopic("word", 1, (short) 1).configs(Map.of("cleanup.policy", "burn")));
            for (NewTopic topic : topics) {
                seen.add(topic.name() + " "
                        + outcome(admin.createTopics(List.of(topic)).all()));
            }
            seen.add(outcome(admin.createTopics(
                            List.of(new NewTopic("trial", 1, (short) 1)), new CreateTopicsOptions().validateOnly(true))
                    .all()));
            Await.changes(admin);
            for (String name : List.of("made", "made.dot", "chosen", "trial", "not a name")) {
                seen.add(outcome(admin.describeTopics(
                                List.of(name), new DescribeTopicsOptions().includeAuthorizedOperations(true))
                        .allTopicNames()));
            }
        });
    }

    @Test
    void topicsGrowAndGo() throws Exception {
        clusters.ask((admin, seen) -> {
            seen.add(outcome(admin.createTopics(List.of(new NewTopic("grows", 2, (short) 1)))
                    .all()));
            for (NewPartitions more : List.of(
                    NewPartitions.increaseTo(2),
                    NewPartitions.increaseTo(0),
                    NewPartitions.increaseTo(3),
                    NewPartitions.increaseTo(4, List.of(List.of(1))),
                    NewPartitions.increaseTo(7, List.of(List.of(1))),
                    NewPartitions.increaseTo(5, List.of(List.of(9))))) {
                seen.add(outcome(admin.createPartitions(Map.of("grows", more)).all()));
            }
            seen.add(outcome(admin.createPartitions(Map.of("nope", NewPartitions.increaseTo(3)))
                    .all()));
            Await.changes(admin);
            seen.add(outcome(admin.describeTopics(List.of("grows")).allTopicNames()));
            seen.add(outcome(admin.deleteTopics(List.of("grows")).all()));
            seen.add(outcome(admin.deleteTopics(List.of("grows")).all()));
            seen.add(outcome(admin.deleteTopics(TopicCollection.ofTopicIds(List.of(new Uuid(7, 7))))
                    .all()));
        });
    }

    @Test
    void partitionsAreListed() throws Exception {
        TopicPartition listed = new TopicPartition("listed", 0);
        clusters.ask((admin, seen) -> {
            seen.add(outcome(admin.createTopics(List.of(new NewTopic("listed", 2, (short) 1)))
                    .all()));
            String servers = "127.0.0.1:"
                    + admin.describeCluster().nodes().get().iterator().next().port();
            Map<String, Object> options = Map.of("bootstrap.servers", servers, "transactional.id", "lists");
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(options, new StringSerializer(), new StringSerializer())) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("listed", 0, 7L, "key", "value"))
                        .get();
                producer.flush();
                seen.add(producers(admin, listed));
                admin.listTransactions().all().get().stream()
                        .filter(transaction -> transaction.transactionalId().equals("lists"))
                        .forEach(transaction -> seen.add(transaction.state()));
                producer.commitTransaction();
            }
            Await.end(admin, listed, 2);
            seen.add(outcome(
                    admin.electLeaders(ElectionType.PREFERRED, Set.of(listed)).partitions()));
            seen.add(outcome(admin.electLeaders(ElectionType.PREFERRED, null).partitions()));
            seen.add(outcome(
                    admin.electLeaders(ElectionType.UNCLEAN, Set.of(listed)).partitions()));
            seen.add(outcome(admin.listPartitionReassignments().reassignments()));
            admin.describeLogDirs(Set.of(1)).allDescriptions().get().values().stream()
                    .flatMap(folders -> folders.values().stream())
                    .forEach(folder -> seen.add(folder.replicaInfos().get(listed)));
        });
    }

    private static String producers(Admin admin, TopicPartition partition) throws Exception {
        return outcome(admin.describeProducers(Set.of(partition)).partitionResult(partition))
                .replaceAll("producerId=\\d+", "");
    }

    @Test
    void theClusterIsDescribed() throws Exception {
        clusters.ask((admin, seen) -> {
            DescribeClusterOptions options = new DescribeClusterOptions().includeAuthorizedOperations(true);
            seen.add(outcome(admin.describeCluster(options).nodes()));
            seen.add(outcome(admin.describeCluster(options).authorizedOperations()));
        });
    }

    private static ClientQuotaEntity entity(String... typesAndNames) {
        Map<String, String> parts = new HashMap<>();
        for (int part = 0; part < typesAndNames.length; part += 2) {
            parts.put(typesAndNames[part], typesAndNames[part + 1].isEmpty() ? null : typesAndNames[part + 1]);
        }
        return new ClientQuotaEntity(parts);
    }

    @Test
    void quotasAreKeptOrRefused() throws Exception {
        ClientQuotaEntity user = entity("user", "me");
        clusters.ask((admin, seen) -> {
            for (ClientQuotaEntity entity : List.of(
                    user,
                    entity("user", ""),
                    entity("client-id", "reader"),
                    entity("user", "me", "client-id", ""),
                    entity("ip", "127.0.0.1"),
                    entity("ip", "not an address"),
                    entity("ip", "127.0.0.1", "user", "me"),
                    entity("group", "readers"),
                    new ClientQuotaEntity(Map.of("user", "")),
                    entity())) {
                for (String key : List.of("consumer_byte_rate", "connection_creation_rate", "nope")) {
                    seen.add(entity + " " + key + " " + set(admin, entity, key, 100.0));
                }
            }
            for (String key : List.of(
                    "producer_byte_rate",
                    "consumer_byte_rate",
                    "request_percentage",
                    "controller_mutation_rate",
                    "nope")) {
                for (Double value : new Double[] {2.5, 0.0, -1.0, 1e19, Double.NaN, null}) {
                    seen.add(key + " " + value + " " + set(admin, user, key, value));
                }
            }
            for (Double value : new Double[] {2.5, 0.0, -1.0, 1e10, 7.0}) {
                seen.add(value + " " + set(admin, entity("ip", "localhost"), "connection_creation_rate", value));
            }
            ClientQuotaAlteration.Op fine = new ClientQuotaAlteration.Op("producer_byte_rate", 8.0);
            ClientQuotaAlteration.Op wrong = new ClientQuotaAlteration.Op("consumer_byte_rate", 0.0);
            for (List<ClientQuotaAlteration.Op> changes : List.of(List.of(fine, wrong), List.of(fine, fine))) {
                seen.add(outcome(
                        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity("user", "many"), changes)))
                                .all()));
            }
            Await.changes(admin);
            for (ClientQuotaFilter filter : List.of(
                    ClientQuotaFilter.all(),
                    ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType("user"))),
                    ClientQuotaFilter.containsOnly(List.of(ClientQuotaFilterComponent.ofEntityType("user"))),
                    ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofDefaultEntity("user"))),
                    ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntity("user", "me"))),
                    ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType("group"))),
                    ClientQuotaFilter.contains(List.of(
                            ClientQuotaFilterComponent.ofEntityType("ip"),
                            ClientQuotaFilterComponent.ofEntityType("user"))),
                    ClientQuotaFilter.contains(List.of(
                            ClientQuotaFilterComponent.ofEntityType("user"),
                            ClientQuotaFilterComponent.ofDefaultEntity("user"))))) {
                seen.add(quotas(admin, filter));
            }
        });
    }

    private static String set(Admin admin, ClientQuotaEntity entity, String key, @Nullable Double value)
            throws InterruptedException {
        return outcome(admin.alterClientQuotas(
                        List.of(new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(key, value)))))
                .all());
    }

    private static Object quotas(Admin admin, ClientQuotaFilter filter) throws InterruptedException {
        try {
            Map<String, Object> sorted = new TreeMap<>();
            admin.describeClientQuotas(filter)
                    .entities()
                    .get()
                    .forEach((entity, values) -> sorted.put(entity.toString(), new TreeMap<>(values)));
            return sorted;
        } catch (ExecutionException e) {
            return String.valueOf(e.getCause()).replaceAll(":.*", "");
        }
    }

    private static UserScramCredentialAlteration login(String user, ScramMechanism mechanism, int iterations) {
        return new UserScramCredentialUpsertion(user, new ScramCredentialInfo(mechanism, iterations), "secret");
    }

    @Test
    void usersAreKeptOrRefused() throws Exception {
        ScramMechanism sha256 = ScramMechanism.SCRAM_SHA_256;
        ScramMechanism sha512 = ScramMechanism.SCRAM_SHA_512;
        clusters.ask((admin, seen) -> {
            for (List<UserScramCredentialAlteration> changes : List.<List<UserScramCredentialAlteration>>of(
                    List.of(login("alice", sha256, 4096), login("bob", sha512, 16384)),
                    List.of(login("alice", sha512, 5000)),
                    List.of(login("carol", sha256, 4095)),
                    List.of(login("carol", sha256, 16385)),
                    List.of(login("carol", ScramMechanism.UNKNOWN, 4096)),
                    List.of(login("carol", sha256, 4096), login("carol", sha256, 5000)),
                    List.of(login("carol", sha256, 4096), login("carol", sha512, 1)),
                    List.of(login("", sha256, 4096)),
                    List.of(new UserScramCredentialDeletion("bob", sha256)),
                    List.of(new UserScramCredentialDeletion("bob", sha512)),
                    List.of(new UserScramCredentialDeletion("bob", sha512), login("alice", sha256, 6000)),
                    List.of(new UserScramCredentialDeletion("alice", sha256), login("alice", sha256, 7000)))) {
                Map<String, Object> results = new TreeMap<>();
                for (Map.Entry<String, KafkaFuture<Void>> result :
                        admin.alterUserScramCredentials(changes).values().entrySet()) {
                    results.put(result.getKey(), outcome(result.getValue()));
                }
                seen.add(changes.size() + " " + results);
            }
            Await.changes(admin);
            for (List<String> users : List.of(List.<String>of(), List.of("alice", "dave"), List.of("alice", "alice"))) {
                seen.add(users(admin, users));
            }
        });
    }

    private static Object users(Admin admin, List<String> names) throws InterruptedException {
        try {
            Map<String, Object> users = new TreeMap<>();
            admin.describeUserScramCredentials(names)
                    .all()
                    .get()
                    .forEach((user, known) -> users.put(
                            user,
                            known.credentialInfos().stream()
                                    .map(String::valueOf)
                                    .sorted()
                                    .toList()));
            return users;
        } catch (ExecutionException e) {
            return String.valueOf(e.getCause()).replaceAll(":.*", "");
        }
    }

    private static Map<Short, String> versions(String servers) throws Exception {
        Map<Short, String> versions = new TreeMap<>();
        ApiVersionsResponse response = new VersionedCalls(servers)
                .ask(
                        4,
                        new ApiVersionsRequestBuilder()
                                .clientSoftwareName("a")
                                .clientSoftwareVersion("1")
                                .build());
        response.apiKeys().forEach(api -> versions.put(api.apiKey(), api.minVersion() + " to " + api.maxVersion()));
        return versions;
    }

    @Test
    void allThatTheMockServesHasTheVersionsOfBrokers() throws Exception {
        Set<Short> served;
        try (MockBroker mock = MockBroker.start()) {
            served = versions(mock.address()).keySet();
        }
        clusters.see(servers -> {
            Map<Short, String> versions = versions(servers);
            versions.keySet().retainAll(served);
            return List.copyOf(versions.entrySet());
        });
    }

    @Test
    void clientsOfAnotherClusterAreTurnedAway() throws Exception {
        clusters.see(servers -> {
            String here;
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
                here = admin.describeCluster().clusterId().get();
            }
            List<Object> seen = new ArrayList<>();
            for (ApiVersionsRequestBuilder request : List.of(
                    new ApiVersionsRequestBuilder().clusterId(here).nodeId(1),
                    new ApiVersionsRequestBuilder().clusterId(here).nodeId(2),
                    new ApiVersionsRequestBuilder().clusterId("elsewhere").nodeId(1),
                    new ApiVersionsRequestBuilder().clusterId(here),
                    new ApiVersionsRequestBuilder().nodeId(1),
                    new ApiVersionsRequestBuilder())) {
                for (String software : List.of("a-client", "a client")) {
                    seen.add(new VersionedCalls(servers)
                            .ask(
                                    5,
                                    request.clientSoftwareName(software)
                                            .clientSoftwareVersion("1")
                                            .build())
                            .errorCode());
                }
            }
            return seen;
        });
    }

    @Test
    void allMethodsEndInTheSameWay() throws Exception {
        clusters.see(servers -> {
            Map<String, String> outcomes = AdminMethods.outcomes(servers, AdminMethodsTest.CONTROLLERS);
            return List.copyOf(outcomes.entrySet());
        });
    }
}
