package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.wirecord.conversation.Exchange;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ExchangeBrokerTest {

    @Test
    void aServerNamesItself() throws InterruptedException {
        try (KafkaServer server = KafkaServer.start()) {
            assertEquals(Optional.of(server.address()), firstBroker(server.exchanges(), server.address()));
        }
    }

    @Test
    void aProxyNamesItsUpstreamBroker() throws InterruptedException {
        try (MockBroker mock = MockBroker.start();
                KafkaProxy proxy = KafkaProxy.to(mock.address())) {
            assertEquals(Optional.of(mock.address()), firstBroker(proxy.exchanges(), proxy.address()));
        }
    }

    private static Optional<String> firstBroker(Exchanges exchanges, String address) throws InterruptedException {
        BlockingQueue<Exchange> seen = new LinkedBlockingQueue<>();
        exchanges.listen(seen::add);
        KafkaConnection.open(address).close();
        Exchange first = seen.poll(60, TimeUnit.SECONDS);
        assertNotNull(first);
        return first.broker();
    }
}
