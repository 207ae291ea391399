package dev.wirecord.explorer.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The enumerations are those of Kafka's Java types, where it has any. */
class EnumerationsTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();

    private static Enumeration named(String name) {
        return Enumerations.all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "AclOperation, org.apache.kafka.common.acl.AclOperation, code",
        "AclPermissionType, org.apache.kafka.common.acl.AclPermissionType, code",
        "ResourceType, org.apache.kafka.common.resource.ResourceType, code",
        "PatternType, org.apache.kafka.common.resource.PatternType, code",
        "ConfigResource.Type, org.apache.kafka.common.config.ConfigResource$Type, id",
        "ConfigSource, org.apache.kafka.common.requests.DescribeConfigsResponse$ConfigSource, id",
        "ConfigType, org.apache.kafka.common.requests.DescribeConfigsResponse$ConfigType, id",
        "AlterConfigOp.OpType, org.apache.kafka.clients.admin.AlterConfigOp$OpType, id",
        "IsolationLevel, org.apache.kafka.common.IsolationLevel, id",
        "CoordinatorType, org.apache.kafka.common.requests.FindCoordinatorRequest$CoordinatorType, id",
        "TransactionState, org.apache.kafka.coordinator.transaction.TransactionState, id",
        "TransactionVersion, org.apache.kafka.server.common.TransactionVersion, featureLevel",
        "ScramMechanism, org.apache.kafka.clients.admin.ScramMechanism, type",
        "FeatureUpdate.UpgradeType, org.apache.kafka.clients.admin.FeatureUpdate$UpgradeType, code",
        "EndpointType, org.apache.kafka.clients.admin.EndpointType, id",
        "ElectionType, org.apache.kafka.common.ElectionType, value",
        "SecurityProtocol, org.apache.kafka.common.security.auth.SecurityProtocol, id",
        "LeaderRecoveryState, org.apache.kafka.metadata.LeaderRecoveryState, value",
        "BrokerRegistrationFencingChange, org.apache.kafka.metadata.BrokerRegistrationFencingChange, value",
        "ConsumerGroupMemberState, org.apache.kafka.coordinator.group.modern.MemberState, value",
        "StreamsGroupMemberState, org.apache.kafka.coordinator.group.streams.MemberState, value",
        "StreamsGroupStatus, org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse$Status, code",
        "ControlRecordType, org.apache.kafka.common.record.internal.ControlRecordType, type",
        "CompressionType, org.apache.kafka.common.record.internal.CompressionType, id"
    })
    void numbersAreThoseOfKafka(String name, String type, String numberField) throws ReflectiveOperationException {
        Class<?> kafka = Class.forName(type);
        Field number = kafka.getDeclaredField(numberField);
        number.setAccessible(true);
        SortedMap<Integer, String> expected = new TreeMap<>();
        for (Object constant : kafka.getEnumConstants()) {
            expected.put(((Number) number.get(constant)).intValue(), ((Enum<?>) constant).name());
        }

        assertEquals(expected, named(name).names());
    }

    @Test
    void everyFieldIsOneOfTheCatalog() {
        for (Enumeration numbers : Enumerations.all()) {
            for (String field : numbers.fields()) {
                String message = field.substring(0, field.indexOf('.'));
                Set<FieldSchema> found = new HashSet<>();
                collect(REGISTRY.codec(message).schema().body(), field.substring(message.length() + 1), found);
                assertTrue(!found.isEmpty(), field);
                found.forEach(each ->
                        assertEquals(numbers, Enumerations.of(message, each).orElseThrow(), field));
            }
        }
    }

    private static void collect(StructSchema struct, String name, Set<FieldSchema> found) {
        for (FieldSchema field : struct.fields()) {
            if (field.name().equals(name)) {
                found.add(field);
            }
            if (field.struct() != null) {
                collect(field.struct(), name, found);
            }
        }
    }

    @Test
    void bitsAreNamedOneByOne() {
        Enumeration operations = named("AuthorizedOperations");

        // Bits 3 and 8.
        assertEquals(List.of("READ", "DESCRIBE"), operations.namesOf(0x108));
        assertEquals(OptionalInt.of(0x108), operations.valueOf("DESCRIBE", "READ"));
        // What brokers send when nobody asked.
        assertEquals(List.of(), operations.namesOf(Integer.MIN_VALUE));
        assertEquals(OptionalInt.empty(), operations.valueOf("READ", "NONE"));
    }
}
