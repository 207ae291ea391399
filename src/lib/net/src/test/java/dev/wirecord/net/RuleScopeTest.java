package dev.wirecord.net;

import static dev.wirecord.conversation.KafkaError.FETCH_SESSION_ID_NOT_FOUND;
import static dev.wirecord.conversation.KafkaError.NONE;
import static dev.wirecord.conversation.KafkaError.REQUEST_TIMED_OUT;
import static dev.wirecord.conversation.KafkaError.SECURITY_DISABLED;
import static dev.wirecord.conversation.KafkaError.TOPIC_AUTHORIZATION_FAILED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.kafka.CreateAclsRequest;
import dev.wirecord.kafka.CreateAclsRequestBuilder;
import dev.wirecord.kafka.CreateAclsRequest_AclCreationBuilder;
import dev.wirecord.kafka.CreateAclsResponse;
import dev.wirecord.kafka.DeleteTopicsRequest;
import dev.wirecord.kafka.DeleteTopicsRequestBuilder;
import dev.wirecord.kafka.DeleteTopicsRequest_DeleteTopicStateBuilder;
import dev.wirecord.kafka.DeleteTopicsResponse;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.OffsetFetchRequest;
import dev.wirecord.kafka.OffsetFetchRequestBuilder;
import dev.wirecord.kafka.OffsetFetchRequest_OffsetFetchRequestGroupBuilder;
import dev.wirecord.kafka.OffsetFetchRequest_OffsetFetchRequestTopicsBuilder;
import dev.wirecord.kafka.OffsetFetchResponse;
import dev.wirecord.net.rule.Rule;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An injected error reaches nothing but what its rule selects. */
class RuleScopeTest {

    @AutoClose
    private final MockBroker mock = MockBroker.start();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTopicFailsOnlyInTheSelectedGroup(boolean isAfterHandling) throws IOException {
        Rule<?, ?> rule = mock.on(OffsetFetchRequest.class).forGroup("shop").forTopic("orders");
        if (isAfterHandling) {
            rule.failAfterHandling(TOPIC_AUTHORIZATION_FAILED);
        } else {
            rule.fail(TOPIC_AUTHORIZATION_FAILED);
        }
        OffsetFetchRequest request = new OffsetFetchRequestBuilder()
                .groups(Stream.of("audit", "shop", "billing")
                        .map(group -> new OffsetFetchRequest_OffsetFetchRequestGroupBuilder()
                                .groupId(group)
                                .topics(List.of(new OffsetFetchRequest_OffsetFetchRequestTopicsBuilder()
                                        .name("orders")
                                        .partitionIndexes(List.of(0))
                                        .build()))
                                .build())
                        .toList())
                .build();

        assertEquals(
                List.of("audit 0", "shop " + TOPIC_AUTHORIZATION_FAILED.code(), "billing 0"),
                call(mock, 8, request, OffsetFetchResponse.class).groups().stream()
                        .flatMap(group -> group.topics().stream()
                                .map(topic -> group.groupId() + " "
                                        + topic.partitions().get(0).errorCode()))
                        .toList());
    }

    @Test
    void createAclsHasOneResultForEachCreation() throws IOException {
        mock.on(CreateAclsRequest.class).forTopic("orders").failAfterHandling(REQUEST_TIMED_OUT);
        CreateAclsRequest request = new CreateAclsRequestBuilder()
                .creations(Stream.of("orders", "invoices")
                        .map(topic -> new CreateAclsRequest_AclCreationBuilder()
                                .resourceType(ResourceType.TOPIC.code())
                                .resourceName(topic)
                                .principal("User:alice")
                                .host("*")
                                .operation(AclOperation.READ.code())
                                .permissionType(AclPermissionType.ALLOW.code())
                                .build())
                        .toList())
                .build();

        assertEquals(
                List.of(REQUEST_TIMED_OUT.code(), SECURITY_DISABLED.code()),
                call(mock, 3, request, CreateAclsResponse.class).results().stream()
                        .map(CreateAclsResponse.AclCreationResult::errorCode)
                        .toList());
    }

    @Test
    void aProxyResolvesTheIdsOfDeleteTopicsWithKafka28() throws IOException {
        try (MockBroker old = MockBroker.builder().release("2.8").start();
                KafkaProxy proxy = KafkaProxy.to(old.address())) {
            UUID id = call(old, 11, MockRequests.autoCreate("orders"), MetadataResponse.class)
                    .topics()
                    .get(0)
                    .topicId();
            proxy.on(DeleteTopicsRequest.class).forTopic("orders").fail(TOPIC_AUTHORIZATION_FAILED);
            DeleteTopicsRequest request = new DeleteTopicsRequestBuilder()
                    .topics(List.of(new DeleteTopicsRequest_DeleteTopicStateBuilder()
                            .topicId(id)
                            .build()))
                    .build();

            assertEquals(
                    TOPIC_AUTHORIZATION_FAILED.code(),
                    call(proxy, 6, request, DeleteTopicsResponse.class)
                            .responses()
                            .get(0)
                            .errorCode());
        }
    }

    @Test
    void aDeferredFetchErrorDoesNotReachTheNextTest() throws IOException {
        mock.topic("orders").create(1);
        FetchRequest full = MockRequests.fetch("orders", 0, 0);
        FetchRequest incremental =
                FetchRequestBuilder.from(full).sessionId(1).sessionEpoch(1).build();
        mock.on(FetchRequest.class).fail(TOPIC_AUTHORIZATION_FAILED);
        try (RawClient client = new RawClient(mock.address())) {
            FetchResponse first = client.add(12, incremental).send().read(12, FetchResponse.class);
            assertEquals(FETCH_SESSION_ID_NOT_FOUND.code(), first.errorCode());

            mock.clear();
            mock.on(FetchRequest.class).forClient("other").fail(REQUEST_TIMED_OUT);

            FetchResponse second = client.add(12, full).send().read(12, FetchResponse.class);
            assertEquals(
                    NONE.code(), second.responses().get(0).partitions().get(0).errorCode());
        }
    }

    @Test
    void aRuleForTwoClientsIsRejected() {
        Rule<?, ?> rule = mock.on(FetchRequest.class).forClient("shop");

        assertThrows(IllegalStateException.class, () -> rule.forClient("audit"));
    }

    private static <R> R call(ScriptedBroker broker, int version, Object request, Class<R> response)
            throws IOException {
        try (RawClient client = new RawClient(broker.address())) {
            return client.add(version, request).send().read(version, response);
        }
    }
}
