package dev.wirecord.kafka.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.BrokerAddresses;
import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.kafka.KafkaCodecs;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

/** Answers are written, and read again with other addresses, by kafka-clients. */
class BrokerAddressesTest {

    private static final String GATEWAY = "gateway.example.com";

    private final CodecRegistry registry = CodecRegistry.of(new KafkaCodecs());
    private final BrokerAddresses addresses =
            new BrokerAddresses(registry, broker -> broker.at(GATEWAY, 19092 + broker.nodeId()));

    @Test
    void metadataNamesTheOtherAddresses() {
        MetadataResponseData answer =
                new MetadataResponseData().setClusterId("cluster").setControllerId(2);
        answer.brokers()
                .add(new MetadataResponseBroker()
                        .setNodeId(1)
                        .setHost("10.0.0.1")
                        .setPort(9092));
        answer.brokers()
                .add(new MetadataResponseBroker()
                        .setNodeId(2)
                        .setHost("10.0.0.2")
                        .setPort(9092)
                        .setRack("r2"));

        MetadataResponseData expected = answer.duplicate();
        expected.brokers().find(1).setHost(GATEWAY).setPort(19093);
        expected.brokers().find(2).setHost(GATEWAY).setPort(19094);
        assertEquals(expected, new MetadataResponseData(replace(ApiKeys.METADATA, 13, answer), (short) 13));
    }

    @Test
    void coordinatorsAreFoundInEveryVersion() {
        FindCoordinatorResponseData single = new FindCoordinatorResponseData()
                .setNodeId(1)
                .setHost("10.0.0.1")
                .setPort(9092);
        assertEquals(
                single.duplicate().setHost(GATEWAY).setPort(19093),
                new FindCoordinatorResponseData(replace(ApiKeys.FIND_COORDINATOR, 3, single), (short) 3));

        FindCoordinatorResponseData several = new FindCoordinatorResponseData()
                .setCoordinators(List.of(new Coordinator()
                        .setKey("orders")
                        .setNodeId(1)
                        .setHost("10.0.0.1")
                        .setPort(9092)));
        FindCoordinatorResponseData shown =
                new FindCoordinatorResponseData(replace(ApiKeys.FIND_COORDINATOR, 6, several), (short) 6);
        assertEquals(GATEWAY, shown.coordinators().get(0).host());
        assertEquals(19093, shown.coordinators().get(0).port());
    }

    @Test
    void newLeadersAreFoundInTagSections() {
        FetchResponseData answer = new FetchResponseData().setSessionId(7);
        answer.nodeEndpoints()
                .add(new FetchResponseData.NodeEndpoint()
                        .setNodeId(3)
                        .setHost("10.0.0.3")
                        .setPort(9092));

        FetchResponseData shown = new FetchResponseData(replace(ApiKeys.FETCH, 17, answer), (short) 17);

        assertEquals(19095, shown.nodeEndpoints().find(3).port());
        assertEquals(7, shown.sessionId());
    }

    @Test
    void anAnswerThatNamesNobodyStaysTheSame() {
        FindCoordinatorResponseData unknown = new FindCoordinatorResponseData()
                .setErrorCode((short) 15)
                .setNodeId(-1)
                .setHost("")
                .setPort(-1);
        Exchange exchange = exchange(ApiKeys.FIND_COORDINATOR, 3);
        ByteBuffer frame = frame(exchange, unknown);

        assertSame(frame, addresses.replace(exchange, frame));
    }

    @Test
    void unsignedPortsOfControllersAreReplaced() {
        DescribeQuorumResponseData.Listener listener =
                new DescribeQuorumResponseData.Listener().setHost("10.0.0.1").setPort(50_000);
        DescribeQuorumResponseData.Node node = new DescribeQuorumResponseData.Node();
        node.listeners().add(listener);
        DescribeQuorumResponseData response = new DescribeQuorumResponseData();
        response.nodes().add(node);
        Exchange exchange = exchange(ApiKeys.DESCRIBE_QUORUM, 2);
        ByteBuffer frame = frame(exchange, response);
        ByteBuffer direct = ByteBuffer.allocateDirect(frame.remaining() + 3)
                .position(3)
                .put(frame.duplicate())
                .position(3);

        ByteBuffer replaced = new BrokerAddresses(registry, broker -> broker.at(GATEWAY, broker.port() + 1))
                .replace(exchange.id(), direct);

        listener.setHost(GATEWAY).setPort(50_001);
        assertEquals(frame(exchange, response), replaced);
        assertEquals(frame, direct);
        BrokerAddresses tooHigh = new BrokerAddresses(registry, broker -> broker.at(GATEWAY, 65_536));
        assertThrows(InvalidValueException.class, () -> tooHigh.replace(exchange.id(), frame));
    }

    @Test
    void aTruncatedResponseIsRejected() {
        Exchange exchange = exchange(ApiKeys.FETCH, 17);
        ByteBuffer frame = frame(exchange, new FetchResponseData());
        frame.limit(frame.limit() - 1).putInt(0, frame.limit() - Integer.BYTES);

        assertThrows(MalformedMessageException.class, () -> addresses.replace(exchange.id(), frame));
    }

    private ByteBufferAccessor replace(int apiKey, int version, Message answer) {
        Exchange exchange = exchange(apiKey, version);
        ByteBuffer replaced = addresses.replace(exchange, frame(exchange, answer));
        assertEquals(replaced.remaining() - Integer.BYTES, replaced.getInt(0));
        int flexibleHeader = registry.response(apiKey).schema().flexible().contains(version) ? 1 : 0;
        return new ByteBufferAccessor(replaced.position(2 * Integer.BYTES + flexibleHeader));
    }

    private Exchange exchange(int apiKey, int version) {
        byte[] request = FrameBytes.of(registry.request(apiKey).schema(), version, 1, "test", new byte[] {0, 0, 0, 0});
        return new Conversation().request(ByteBuffer.wrap(request));
    }

    private ByteBuffer frame(Exchange exchange, Message answer) {
        int version = exchange.id().apiVersion();
        ByteBuffer body =
                MessageUtil.toByteBufferAccessor(answer, (short) version).buffer();
        byte[] bytes = new byte[body.remaining()];
        body.get(bytes);
        return ByteBuffer.wrap(
                FrameBytes.of(registry.response(exchange.id().apiKey()).schema(), version, 1, null, bytes));
    }
}
