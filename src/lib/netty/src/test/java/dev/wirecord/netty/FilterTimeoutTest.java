package dev.wirecord.netty;

import static dev.wirecord.netty.KafkaFrames.HEARTBEAT_VERSION;
import static dev.wirecord.netty.KafkaFrames.heartbeat;
import static dev.wirecord.netty.KafkaFrames.response;

import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.Response;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class FilterTimeoutTest extends SocketFixture {

    @Test
    void aFilterThatTimedOutDoesNotBlockLaterRequests() throws Exception {
        CompletableFuture<Response> stuck = new CompletableFuture<>();
        FilterChain chain = FilterChain.of((request, context, next) -> stuck).withTimeout(Duration.ofMillis(10));
        var handler = KafkaFilterHandler.builder(chain).maxInFlightRequests(1);
        var timedOut = new HeartbeatResponseData().setErrorCode(Errors.REQUEST_TIMED_OUT.code());
        try (Socket client =
                connect(listen(channel -> channel.pipeline().addLast(new KafkaFrameDecoder(), handler.build())))) {
            for (int id = 0; id < 3; id++) {
                client.getOutputStream().write(heartbeat(id, "a"));

                assertReceives(client, response(id, HEARTBEAT_VERSION, timedOut));
            }
        } finally {
            stuck.complete(Response.disconnect());
        }
    }
}
