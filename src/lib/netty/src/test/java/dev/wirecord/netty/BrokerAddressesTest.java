package dev.wirecord.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.kafka.FindCoordinatorRequest;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.record.RecordBatchBuilder;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a relay keeps the brokers' own addresses from its clients. */
class BrokerAddressesTest extends KafkaApiFixture {

    private static final Filter REPLACING = (request, context, next) -> next.send(request)
            .thenApply(response -> response.withBrokerAddresses(broker -> broker.at("gateway", 9000)));

    @RegisterExtension
    final CapturedWarnings warnings = new CapturedWarnings(KafkaFilterHandler.class.getName());

    private final MockBroker kafka = MockBroker.builder().brokers(2).start();
    private final InetSocketAddress broker = socketAddress(kafka.address().split(",", -1)[0]);

    @AfterEach
    void closeBroker() {
        kafka.close();
    }

    @Test
    void anUnchangedAddressClosesTheConnection() throws Exception {
        Filter replacesOne = (request, context, next) -> next.send(request)
                .thenApply(response -> response.withBrokerAddresses(
                        node -> node.port() == broker.getPort() ? node : node.at("gateway", 9000)));
        Filter changesOnlyIds = Filter.of(
                MetadataRequest.class,
                (request, context, next) -> next.apply(request)
                        .thenApply(response -> response.toBuilder()
                                .brokers(response.brokers().stream()
                                        .map(node -> node.toBuilder()
                                                .nodeId(node.nodeId() + 10)
                                                .build())
                                        .toList())
                                .build()));
        for (FilterChain chain :
                List.of(FilterChain.of(), FilterChain.of(replacesOne), FilterChain.of(changesOnlyIds))) {
            try (Socket client = client(KafkaFilterHandler.builder(chain))) {
                assertThrows(EOFException.class, () -> brokers(client));
            }
        }
    }

    @Test
    void aFilterForMetadataAloneMissesCoordinatorsAndNewLeaders() throws Exception {
        Filter metadataOnly = (request, context, next) ->
                request.apiKey() == ApiKeys.METADATA ? REPLACING.filter(request, context, next) : next.send(request);
        KafkaFilterHandler.Builder handler = KafkaFilterHandler.builder(FilterChain.of(metadataOnly));
        kafka.topic("orders").create(2);
        try (Socket client = client(handler)) {
            assertEquals(2, brokers(client).size());
            var request = FindCoordinatorRequest.builder().key("billing").build();
            assertThrows(EOFException.class, () -> call(client, ApiKeys.FIND_COORDINATOR, 3, request));
        }
        try (Socket client = client(handler)) {
            assertThrows(EOFException.class, () -> produceToBothLeaders(client));
        }
    }

    @Test
    void replacedAddressesPass() throws Exception {
        kafka.topic("orders").create(2);
        try (Socket client = client(KafkaFilterHandler.builder(FilterChain.of(REPLACING)))) {
            assertEquals("gateway", brokers(client).get(0).host());
            assertEquals(
                    "gateway",
                    produceToBothLeaders(client).nodeEndpoints().get(0).host());
        }
        assertEquals(List.of(), warnings.messages());
    }

    @Test
    void theBrokersAddressesCanBeKept() throws Exception {
        try (Socket client = client(KafkaFilterHandler.builder(FilterChain.of()).keepBrokerAddresses())) {
            assertTrue(brokers(client).stream().anyMatch(node -> node.port() == broker.getPort()));
        }
    }

    private Socket client(KafkaFilterHandler.Builder handler) throws IOException {
        return connect(listen(
                client -> client.pipeline().addLast(new KafkaFrameDecoder(), handler.build(), new KafkaRelay(broker))));
    }

    private static List<MetadataResponse.MetadataResponseBroker> brokers(Socket client) throws IOException {
        return ((MetadataResponse) call(
                        client, ApiKeys.METADATA, 12, MetadataRequest.builder().build()))
                .brokers();
    }

    /** Returns a response that names the other broker, as the leader of one partition. */
    private static ProduceResponse produceToBothLeaders(Socket client) throws IOException {
        var partition = ProduceRequest.PartitionProduceData.builder()
                .records(new RecordBatchBuilder().append(1, null, new byte[1]).build());
        var topic = ProduceRequest.TopicProduceData.builder()
                .name("orders")
                .partitionData(
                        List.of(partition.index(0).build(), partition.index(1).build()));
        return (ProduceResponse) call(
                client,
                ApiKeys.PRODUCE,
                12,
                request(1).topicData(List.of(topic.build())).build());
    }
}
