package dev.wirecord.net.clients;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListStreamsGroupOffsetsSpec;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** All that Kafka's admin client can ask of a cluster, each question by the name of its method. */
public final class AdminMethods {

    private static final String TOPIC = "administered";
    private static final TopicPartition FIRST = new TopicPartition(TOPIC, 0);
    private static final String GROUP = "group";

    /** A call that is answered later. */
    public interface Question {
        /** Asks. */
        KafkaFuture<?> ask(Admin admin);
    }

    private AdminMethods() {}

    /**
     * What became of each question: "works", or the name of its error.
     *
     * @param others the questions that are not asked
     */
    public static Map<String, String> outcomes(String cluster, Set<String> others) throws InterruptedException {
        Map<String, String> outcomes = new TreeMap<>();
        Map<String, Object> options =
                Map.of("bootstrap.servers", cluster, "default.api.timeout.ms", 20_000, "request.timeout.ms", 20_000);
        try (Admin admin = Admin.create(options)) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
            Map<String, Question> questions = questions();
            questions.keySet().removeAll(others);
            for (Map.Entry<String, Question> each : questions.entrySet()) {
                outcomes.put(each.getKey(), outcome(each.getValue(), admin));
            }
            outcomes.put(
                    "clientInstanceId",
                    outcome(
                            asked -> KafkaFuture.completedFuture(asked.clientInstanceId(Duration.ofSeconds(5))),
                            admin));
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return outcomes;
    }

    private static String outcome(Question question, Admin admin) throws InterruptedException {
        try {
            question.ask(admin).get();
            return "works";
        } catch (ExecutionException e) {
            return (e.getCause() == null ? e : e.getCause()).getClass().getSimpleName();
        } catch (RuntimeException e) {
            return e.getClass().getSimpleName();
        }
    }

    private static Map<String, Question> questions() {
        Map<String, Question> all = new TreeMap<>();
        topics(all);
        groups(all);
        cluster(all);
        security(all);
        return all;
    }

    private static void topics(Map<String, Question> all) {
        all.put(
                "createTopics",
                admin -> admin.createTopics(List.of(new NewTopic("another", 1, (short) 1)))
                        .all());
        all.put("deleteTopics", admin -> admin.deleteTopics(List.of("another")).all());
        all.put("listTopics", admin -> admin.listTopics().listings());
        all.put("describeTopics", admin -> admin.describeTopics(List.of(TOPIC)).allTopicNames());
        all.put(
                "createPartitions",
                admin -> admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(2)))
                        .all());
        all.put(
                "deleteRecords",
                admin -> admin.deleteRecords(Map.of(FIRST, RecordsToDelete.beforeOffset(0)))
                        .all());
        all.put(
                "listOffsets",
                admin -> admin.listOffsets(Map.of(FIRST, OffsetSpec.latest())).all());
        all.put(
                "electLeaders",
                admin -> admin.electLeaders(ElectionType.PREFERRED, Set.of(FIRST))
                        .partitions());
        all.put(
                "alterPartitionReassignments",
                admin -> admin.alterPartitionReassignments(
                                Map.of(FIRST, Optional.of(new NewPartitionReassignment(List.of(1)))))
                        .all());
        all.put(
                "listPartitionReassignments",
                admin -> admin.listPartitionReassignments().reassignments());
        TopicPartitionReplica replica = new TopicPartitionReplica(TOPIC, 0, 1);
        all.put(
                "alterReplicaLogDirs",
                admin -> admin.alterReplicaLogDirs(Map.of(replica, "/nowhere")).all());
        all.put("describeLogDirs", admin -> admin.describeLogDirs(List.of(1)).allDescriptions());
        all.put(
                "describeReplicaLogDirs",
                admin -> admin.describeReplicaLogDirs(List.of(replica)).all());
        all.put(
                "describeProducers",
                admin -> admin.describeProducers(List.of(FIRST)).all());
        all.put(
                "abortTransaction",
                admin -> admin.abortTransaction(new AbortTransactionSpec(FIRST, 17, (short) 0, 0))
                        .all());
        all.put("listTransactions", admin -> admin.listTransactions().all());
        all.put(
                "describeTransactions",
                admin -> admin.describeTransactions(List.of("none")).all());
        all.put(
                "fenceProducers",
                admin -> admin.fenceProducers(List.of("fenced")).all());
        all.put(
                "forceTerminateTransaction",
                admin -> admin.forceTerminateTransaction("ended").result());
    }

    @SuppressWarnings("removal") // for as long as the method is there
    private static void groups(Map<String, Question> all) {
        OffsetAndMetadata start = new OffsetAndMetadata(0);
        all.put("listGroups", admin -> admin.listGroups().all());
        all.put("listConsumerGroups", admin -> admin.listConsumerGroups().all());
        all.put(
                "alterConsumerGroupOffsets",
                admin -> admin.alterConsumerGroupOffsets(GROUP, Map.of(FIRST, start))
                        .all());
        all.put(
                "listConsumerGroupOffsets",
                admin -> admin.listConsumerGroupOffsets(Map.of(GROUP, new ListConsumerGroupOffsetsSpec()))
                        .all());
        all.put(
                "describeConsumerGroups",
                admin -> admin.describeConsumerGroups(List.of(GROUP)).all());
        all.put(
                "describeClassicGroups",
                admin -> admin.describeClassicGroups(List.of(GROUP)).all());
        all.put(
                "deleteConsumerGroupOffsets",
                admin -> admin.deleteConsumerGroupOffsets(GROUP, Set.of(FIRST)).all());
        all.put(
                "removeMembersFromConsumerGroup",
                admin -> admin.removeMembersFromConsumerGroup(
                                GROUP, new RemoveMembersFromConsumerGroupOptions(Set.of(new MemberToRemove("nobody"))))
                        .all());
        all.put(
                "deleteConsumerGroups",
                admin -> admin.deleteConsumerGroups(List.of("none")).all());
        all.put(
                "describeShareGroups",
                admin -> admin.describeShareGroups(List.of("share")).all());
        all.put(
                "alterShareGroupOffsets",
                admin ->
                        admin.alterShareGroupOffsets("share", Map.of(FIRST, 0L)).all());
        all.put(
                "listShareGroupOffsets",
                admin -> admin.listShareGroupOffsets(Map.of("share", new ListShareGroupOffsetsSpec()))
                        .all());
        all.put(
                "deleteShareGroupOffsets",
                admin -> admin.deleteShareGroupOffsets("share", Set.of(TOPIC)).all());
        all.put(
                "deleteShareGroups",
                admin -> admin.deleteShareGroups(List.of("none")).all());
        all.put(
                "describeStreamsGroups",
                admin -> admin.describeStreamsGroups(List.of("streams")).all());
        all.put(
                "alterStreamsGroupOffsets",
                admin -> admin.alterStreamsGroupOffsets("streams", Map.of(FIRST, start))
                        .all());
        all.put(
                "listStreamsGroupOffsets",
                admin -> admin.listStreamsGroupOffsets(Map.of("streams", new ListStreamsGroupOffsetsSpec()))
                        .all());
        all.put(
                "deleteStreamsGroupOffsets",
                admin -> admin.deleteStreamsGroupOffsets("streams", Set.of(FIRST))
                        .all());
        all.put(
                "deleteStreamsGroups",
                admin -> admin.deleteStreamsGroups(List.of("none")).all());
    }

    @SuppressWarnings("removal") // as above
    private static void cluster(Map<String, Question> all) {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        all.put("describeCluster", admin -> admin.describeCluster().nodes());
        all.put(
                "describeConfigs",
                admin -> admin.describeConfigs(List.of(broker)).all());
        all.put(
                "incrementalAlterConfigs",
                admin -> admin.incrementalAlterConfigs(Map.of(
                                broker,
                                List.of(new AlterConfigOp(
                                        new ConfigEntry("background.threads", "11"), AlterConfigOp.OpType.SET))))
                        .all());
        all.put("listConfigResources", admin -> admin.listConfigResources().all());
        all.put(
                "listClientMetricsResources",
                admin -> admin.listClientMetricsResources().all());
        all.put("describeFeatures", admin -> admin.describeFeatures().featureMetadata());
        all.put(
                "updateFeatures",
                admin -> admin.updateFeatures(
                                Map.of("nope", new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE)))
                        .all());
        all.put(
                "describeMetadataQuorum",
                admin -> admin.describeMetadataQuorum().quorumInfo());
        all.put("unregisterBroker", admin -> admin.unregisterBroker(7).all());
        all.put("unregisterController", admin -> admin.unregisterController(7).all());
        Set<RaftVoterEndpoint> endpoints = Set.of(new RaftVoterEndpoint("CONTROLLER", "localhost", 1));
        all.put(
                "addRaftVoter",
                admin -> admin.addRaftVoter(7, new Uuid(7, 7), endpoints).all());
        all.put(
                "removeRaftVoter",
                admin -> admin.removeRaftVoter(7, new Uuid(7, 7)).all());
    }

    private static void security(Map<String, Question> all) {
        AclBinding binding = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
                new AccessControlEntry("User:me", "*", AclOperation.READ, AclPermissionType.ALLOW));
        all.put(
                "describeAcls",
                admin -> admin.describeAcls(AclBindingFilter.ANY).values());
        all.put("createAcls", admin -> admin.createAcls(List.of(binding)).all());
        all.put(
                "deleteAcls",
                admin -> admin.deleteAcls(List.of(AclBindingFilter.ANY)).all());
        all.put("createDelegationToken", admin -> admin.createDelegationToken().delegationToken());
        all.put(
                "renewDelegationToken",
                admin -> admin.renewDelegationToken(new byte[1]).expiryTimestamp());
        all.put(
                "expireDelegationToken",
                admin -> admin.expireDelegationToken(new byte[1]).expiryTimestamp());
        all.put(
                "describeDelegationToken",
                admin -> admin.describeDelegationToken().delegationTokens());
        ClientQuotaEntity user = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "me"));
        all.put(
                "describeClientQuotas",
                admin -> admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
        all.put(
                "alterClientQuotas",
                admin -> admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                                user, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1024.0)))))
                        .all());
        all.put(
                "describeUserScramCredentials",
                admin -> admin.describeUserScramCredentials().all());
        all.put(
                "alterUserScramCredentials",
                admin -> admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                                "me", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret")))
                        .all());
    }
}
