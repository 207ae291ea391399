package dev.wirecord.netty;

import static dev.wirecord.netty.KafkaFrames.direct;
import static dev.wirecord.netty.KafkaFrames.heartbeat;
import static dev.wirecord.netty.KafkaFrames.heartbeatResponse;
import static dev.wirecord.netty.KafkaFrames.produce;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import org.apache.kafka.common.message.ProduceResponseData;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some Kafka-compatible brokers respond to Produce with acks=0. */
class AcksZeroResponseTest extends EmbeddedHandlerFixture {

    @BeforeEach
    void forwardRequests() {
        install(handler());
        byte[][] requests = {produce(1, 0, "t", 1), heartbeat(2, "a"), heartbeat(3, "a"), produce(4, 0, "t", 1)};
        channel.writeInbound(direct(requests));
        assertForwarded(requests);
    }

    @Test
    void dropsOnlyTheResponsesToAcksZero() {
        ByteBuf dropped = produceResponse(1);

        channel.writeOutbound(
                dropped, direct(heartbeatResponse(2, 0)), direct(heartbeatResponse(3, 0)), produceResponse(4));

        assertClientGot(heartbeatResponse(2, 0), heartbeatResponse(3, 0));
        assertEquals(0, dropped.refCnt());
        assertTrue(channel.isOpen());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 5})
    void anUnknownOrReorderedResponseClosesTheChannel(int correlationId) {
        assertCloses(direct(heartbeatResponse(correlationId, 0)));
    }

    @Test
    void moreResponsesThanRequestsCloseTheChannel() {
        channel.writeOutbound(produceResponse(1), produceResponse(4));

        assertCloses(produceResponse(4));
    }

    private void assertCloses(ByteBuf response) {
        assertFalse(channel.writeAndFlush(response).isSuccess());
        assertThrows(IllegalArgumentException.class, channel::checkException);
        assertFalse(channel.isOpen());
    }

    private static ByteBuf produceResponse(int correlationId) {
        return direct(KafkaFrames.response(correlationId, KafkaFrames.PRODUCE_VERSION, new ProduceResponseData()));
    }
}
