package dev.wirecord.upgrade;

import dev.wirecord.json.internal.Enumeration;
import dev.wirecord.json.internal.Enumerations;
import dev.wirecord.schema.ScalarType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class EnumerationsTest {

    private static final String FILE = "src/lib/json/src/main/resources/dev/wirecord/json/internal/enumerations.txt";

    /** The enumerations that have an enum in Kafka: the name, the class, and its field with the number. */
    private static final String KAFKA_TYPES = """
            AclOperation common.acl.AclOperation code
            AuthorizedOperations common.acl.AclOperation code
            AclPermissionType common.acl.AclPermissionType code
            ResourceType common.resource.ResourceType code
            PatternType common.resource.PatternType code
            ConfigResource.Type common.config.ConfigResource$Type id
            ConfigSource common.requests.DescribeConfigsResponse$ConfigSource id
            ConfigType common.requests.DescribeConfigsResponse$ConfigType id
            AlterConfigOp.OpType clients.admin.AlterConfigOp$OpType id
            IsolationLevel common.IsolationLevel id
            CoordinatorType common.requests.FindCoordinatorRequest$CoordinatorType id
            TransactionState coordinator.transaction.TransactionState id
            TransactionVersion server.common.TransactionVersion featureLevel
            ScramMechanism clients.admin.ScramMechanism type
            FeatureUpdate.UpgradeType clients.admin.FeatureUpdate$UpgradeType code
            EndpointType clients.admin.EndpointType id
            ElectionType common.ElectionType value
            SecurityProtocol common.security.auth.SecurityProtocol id
            LeaderRecoveryState metadata.LeaderRecoveryState value
            BrokerRegistrationFencingChange metadata.BrokerRegistrationFencingChange value
            ConsumerGroupMemberState coordinator.group.modern.MemberState value
            StreamsGroupMemberState coordinator.group.streams.MemberState value
            StreamsGroupStatus common.requests.StreamsGroupHeartbeatResponse$Status code
            ControlRecordType common.record.internal.ControlRecordType type
            CompressionType common.record.internal.CompressionType id
            BrokerRegistrationInControlledShutdownChange metadata.BrokerRegistrationInControlledShutdownChange value
            AcknowledgeType clients.consumer.AcknowledgeType id
            ShareAcquireMode clients.consumer.internals.ShareAcquireMode id
            ShareDeliveryState server.share.fetch.RecordState id
            RemoteLogSegmentState server.log.remote.storage.RemoteLogSegmentState id
            RemotePartitionDeleteState server.log.remote.storage.RemotePartitionDeleteState id
            """;

    /** The operations before READ are wildcards, which have no bit. */
    private static final int FIRST_OPERATION = 3;

    private static final Pattern BLOCK = Pattern.compile("^(\\S+)( bits)?\n((?:  -?\\d+ \\w+\n)*+)", Pattern.MULTILINE);

    static SortedMap<Integer, String> kafkaConstants(String enumeration) {
        SortedMap<Integer, String> constants = new TreeMap<>();
        KAFKA_TYPES
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(words -> words[0].equals(enumeration))
                .forEach(words -> constants.putAll(NewestKafka.constants(words[1], words[2])));
        return enumeration.equals("AuthorizedOperations") ? constants.tailMap(FIRST_OPERATION) : constants;
    }

    @Test
    void everyConstantOfKafkaIsListed() throws IOException {
        GeneratedTable.check(
                FILE,
                text -> BLOCK.matcher(text).replaceAll(block -> {
                    SortedMap<Integer, String> names = new TreeMap<>(kafkaConstants(block.group(1)));
                    block.group(3)
                            .lines()
                            .map(line -> line.strip().split(" ", -1))
                            .forEach(words -> names.put(Integer.valueOf(words[0]), words[1]));
                    StringBuilder lines = new StringBuilder("$1$2\n");
                    names.forEach((number, name) -> lines.append("  " + number + " " + name + "\n"));
                    return lines.toString();
                }));
    }

    @Test
    void everyNameIsKafkas() {
        Set<String> differences = new TreeSet<>();
        for (Enumeration enumeration : Enumerations.all()) {
            Map<Integer, String> kafka = kafkaConstants(enumeration.name());
            enumeration.names().forEach((number, name) -> {
                if (!kafka.isEmpty() && !name.equals(kafka.get(number))) {
                    differences.add(enumeration.name() + " " + name);
                }
            });
        }

        ReviewedList.named("enumeration-differences")
                .assertEqualTo(
                        differences, FILE, "correct these constants, which Kafka lacks, unless they are released");
    }

    @Test
    void everyListedFieldIsAnIntegerFieldOfTheCatalog() {
        Set<String> existing = Catalog.INSTANCE.fields().stream()
                .filter(field -> field.holds(ScalarType.INT8, ScalarType.INT16, ScalarType.INT32))
                .map(EnumerationsTest::entry)
                .collect(Collectors.toSet());

        ManualWork.assertNone(
                FILE,
                "remove these fields, which are not integer fields of the catalog",
                Enumerations.all().stream()
                        .flatMap(enumeration -> enumeration.fields().stream())
                        .filter(field -> !existing.contains(field))
                        .toList());
    }

    /** Nearly every int8 field is an enumeration. A wider one is expected to be if it is listed under another name or message. */
    @Test
    void everyLikelyEnumerationIsListedOrReviewed() {
        List<CatalogField> listed = Catalog.INSTANCE.fields().stream()
                .filter(EnumerationsTest::isListed)
                .toList();
        Set<String> names = listed.stream().map(CatalogField::name).collect(Collectors.toSet());

        ReviewedList.named("not-enumerations")
                .assertEqualTo(
                        Catalog.INSTANCE.fields().stream()
                                .filter(field -> field.holds(ScalarType.INT8)
                                        || (field.holds(ScalarType.INT16, ScalarType.INT32)
                                                && names.contains(field.name())))
                                .filter(field ->
                                        !isListed(field) && !field.name().endsWith("ErrorCode"))
                                .map(EnumerationsTest::entry)
                                .collect(Collectors.toSet()),
                        FILE,
                        "list these fields under their enumerations");
    }

    private static boolean isListed(CatalogField field) {
        return Enumerations.of(field.message().name(), field.schema()).isPresent();
    }

    private static String entry(CatalogField field) {
        return field.message().name() + "." + field.name();
    }
}
