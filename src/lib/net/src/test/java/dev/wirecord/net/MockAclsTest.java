package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.kafka.CreateAclsRequestBuilder;
import dev.wirecord.kafka.CreateAclsRequest_AclCreationBuilder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ACLs as Kafka's clients see them. {@code raw.AclScenario} compares the responses with those of Kafka's authorizer. */
class MockAclsTest {

    private static final AclBinding DENY_ALL = new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
            new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.DENY));

    @Test
    void anAclIsStoredUntilResetAndNotEnforced() throws Exception {
        try (MockBroker kafka = MockBroker.builder().storeAcls(true).start();
                Admin admin = Admin.create(configs(kafka));
                var producer = new KafkaProducer<>(configs(kafka), new StringSerializer(), new StringSerializer())) {
            admin.createAcls(List.of(DENY_ALL)).all().get();

            assertEquals(
                    0,
                    producer.send(new ProducerRecord<>("orders", "tea")).get().offset());
            kafka.clear();
            assertEquals(List.of(DENY_ALL), describeAll(admin));
            kafka.reset();
            assertEquals(List.of(), describeAll(admin));
        }
    }

    @Test
    void byDefaultTheErrorNamesTheOption() {
        try (MockBroker kafka = MockBroker.start();
                Admin admin = Admin.create(configs(kafka))) {
            Throwable failure = assertThrows(
                            ExecutionException.class,
                            admin.createAcls(List.of(DENY_ALL)).all()::get)
                    .getCause();

            assertEquals(
                    "the mock stores ACLs only with storeAcls(true) or --store-acls",
                    assertInstanceOf(SecurityDisabledException.class, failure).getMessage());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | a  | 3 | User:a | *    | 3 | 3 | resource type must be from 2 to 7, but was 1
            2 | a  | 2 | User:a | *    | 3 | 3 | pattern type must be from 3 to 4, but was 2
            2 | a  | 3 | User:a | *    | 0 | 3 | operation must be from 2 to 15, but was 0
            2 | a  | 3 | User:a | *    | 3 | 1 | permission type must be from 2 to 3, but was 1
            2 | '' | 3 | User:a | *    | 3 | 3 | resource name must not be empty
            4 | a  | 3 | User:a | *    | 3 | 3 | the name of the cluster resource must be kafka-cluster
            2 | a  | 3 | a      | *    | 3 | 3 | principal must be TYPE:NAME, such as User:alice
            2 | a  | 3 | User:a | ''   | 3 | 3 | host must not be empty
            2 | a  | 3 | User:a | 10/8 | 3 | 3 | a host with a slash must be in CIDR notation, such as 10.0.0.0/8
            """)
    void anInvalidAclIsRejected(
            byte type,
            String name,
            byte pattern,
            String principal,
            String host,
            byte operation,
            byte permission,
            String message)
            throws Exception {
        var creation = new CreateAclsRequest_AclCreationBuilder()
                .resourceType(type)
                .resourceName(name)
                .resourcePatternType(pattern)
                .principal(principal)
                .host(host)
                .operation(operation)
                .permissionType(permission)
                .build();
        try (MockBroker kafka = MockBroker.builder().storeAcls(true).start();
                KafkaConnection client = KafkaConnection.to(kafka.address()).open()) {
            var result = client.send(new CreateAclsRequestBuilder()
                            .creations(List.of(creation))
                            .build())
                    .get()
                    .results()
                    .get(0);

            assertEquals(Errors.INVALID_REQUEST.code(), result.errorCode());
            assertEquals(message, result.errorMessage());
        }
    }

    private static Map<String, Object> configs(MockBroker kafka) {
        return Map.of("bootstrap.servers", kafka.address());
    }

    private static List<AclBinding> describeAll(Admin admin) throws Exception {
        return List.copyOf(admin.describeAcls(AclBindingFilter.ANY).values().get());
    }
}
