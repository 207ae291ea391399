package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.TestMessages.ORDERS;
import static dev.wirecord.explorer.command.TestMessages.fetch;
import static dev.wirecord.explorer.command.TestMessages.fetched;
import static dev.wirecord.explorer.command.TestMessages.leaders;
import static dev.wirecord.explorer.command.TestMessages.lookup;
import static dev.wirecord.explorer.command.TestMessages.produce;
import static dev.wirecord.explorer.command.TestMessages.produced;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.explorer.command.TestCapture.Connection;
import java.util.List;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Findings about what Metadata and ApiVersions responses advertise. */
class MetadataFindingsTest {

    private final TestCapture capture = new TestCapture();

    private Connection start(String clientId, int broker, ListenerType listener, ApiKeys... hidden) {
        var response = new ApiVersionsResponseData();
        ApiKeys.apisForListener(listener).stream()
                .filter(api -> !List.of(hidden).contains(api))
                .forEach(api -> response.apiKeys().add(new ApiVersionsResponseData.ApiVersion().setApiKey(api.id)));
        var request = new ApiVersionsRequestData()
                .setClientSoftwareName("apache-kafka-java")
                .setClientSoftwareVersion("4.4.0");
        return capture.connect(clientId, broker).call(1, 2, 3, request, response);
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.3", "kafka-1"})
    void aControllerListenerIsAdvertised(String host) {
        start("shop", 2, ListenerType.BROKER)
                .call(10, 11, 12, lookup(), leaders(host))
                .call(
                        12,
                        13,
                        4,
                        new InitProducerIdRequestData().setTransactionalId(null),
                        new InitProducerIdResponseData());
        start("shop", 3, ListenerType.CONTROLLER);
        Findings findings = capture.findings()
                .assertFirst(
                        "API_UNSUPPORTED",
                        "Controller listener",
                        "192.0.2.3:9092",
                        "lacks Produce and Metadata",
                        "advertised.listeners");
        assertEquals(1, findings.kinds().size());
        findings.assertEvidence("BrokerRegistration");
    }

    @Test
    void aControllerIsABootstrapAddressOnlyForAdminClients() {
        Connection client = start("shop", 2, ListenerType.CONTROLLER);
        capture.findings().assertFirst("API_UNSUPPORTED", "lacks Metadata", "bootstrap.servers");
        client.call(
                10,
                11,
                1,
                new DescribeClusterRequestData().setEndpointType((byte) 2),
                new DescribeClusterResponseData());
        capture.findings().assertNone();
    }

    @Test
    void aReadOnlyGatewayFailsOnlyProducers() {
        start("bill", 2, ListenerType.BROKER, ApiKeys.PRODUCE)
                .call(10, 11, 12, lookup(), leaders("192.0.2.2"))
                .call(20, 21, 13, fetch(-1, ORDERS), fetched(0, 1));
        capture.findings().assertNone();
        start("shop", 2, ListenerType.BROKER, ApiKeys.PRODUCE)
                .call(10, 11, 12, lookup(), leaders("192.0.2.2"))
                .call(
                        12,
                        13,
                        4,
                        new InitProducerIdRequestData().setTransactionalId(null),
                        new InitProducerIdResponseData());
        capture.findings().assertFirst("API_UNSUPPORTED", "lacks Produce, needed by \"shop\" at");
    }

    @Test
    void aSharedAddressIsAFindingIfRequestsAreMisrouted() {
        Connection shop = capture.connect("shop", 2)
                .call(10, 11, 12, lookup(), leaders("192.0.2.2", "192.0.2.2"))
                .call(20, 21, 9, produce(), produced(0, Errors.NONE));
        capture.findings().assertNone();
        assertEquals(
                "whether it is intended that nodes 1 and 2 have the same address 192.0.2.2:9092",
                capture.findings().summary().at("/unchecked/0").asText());
        shop.call(30, 31, 9, produce(), produced(1, Errors.NOT_LEADER_OR_FOLLOWER));
        capture.findings()
                .assertFirst("METADATA_CONFLICT", "nodes 1 and 2 have the same address")
                .assertEvidence("nodeId: 2");
    }

    @ParameterizedTest
    @CsvSource({"1000, 0", "9000, 1"})
    void aLeaderIsMissingFromTheBrokers(int listedAfterMillis, int findings) {
        MetadataResponseData metadata = leaders("192.0.2.2", "192.0.2.3");
        metadata.brokers().remove(metadata.brokers().find(2));
        Connection shop = capture.connect("shop", 2).call(10, 11, 12, lookup(), metadata);
        capture.findings()
                .assertFirst("METADATA_CONFLICT", "node 2 is a leader of topic orders, but is not in the list");
        shop.call(listedAfterMillis, listedAfterMillis + 1, 12, lookup(), leaders("192.0.2.2", "192.0.2.3"));
        assertEquals(findings, capture.findings().kinds().size());
    }

    @Test
    void anAdvertisedAddressBelongsToAnotherCluster() {
        capture.connect("shop", 2)
                .call(10, 11, 12, lookup(), leaders("192.0.2.3").setClusterId("blue"));
        capture.connect("shop", 3)
                .call(20, 21, 12, lookup(), leaders("192.0.2.3").setClusterId("green"));
        capture.findings().assertFirst("METADATA_CONFLICT", "192.0.2.3:9092 belongs to clusters blue and green");
    }

    @Test
    void twoClustersAreAFindingIfRequestsAreMisrouted() {
        capture.connect("shop", 2)
                .call(10, 11, 12, lookup(), leaders("192.0.2.2").setClusterId("blue"));
        Connection green = capture.connect("shop", 3)
                .call(20, 21, 12, lookup(), leaders("192.0.2.3").setClusterId("green"));
        capture.findings().assertNone();
        green.call(30, 31, 13, produce(), produced(0, Errors.UNKNOWN_TOPIC_ID));
        capture.findings().assertFirst("METADATA_CONFLICT", "clusters blue and green", "bootstrap.servers");
    }
}
