package dev.wirecord.net;

import dev.wirecord.net.filter.Filter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** Starts proxies with filters before a mock, and closes them after each test. */
abstract class GatewayFixture {

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    final MockBroker kafka = track(Workloads.mock().start());

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    final <T extends AutoCloseable> T track(T resource) {
        opened.push(resource);
        return resource;
    }

    KafkaProxyBuilder gateway(Filter... filters) {
        KafkaProxyBuilder builder = KafkaProxy.builder(kafka.address());
        Stream.of(filters).forEach(builder::filter);
        return builder;
    }

    KafkaConnection connect(Filter... filters) {
        return connect(gateway(filters));
    }

    KafkaConnection connect(KafkaProxyBuilder gateway) {
        return track(KafkaConnection.open(track(gateway.start()).address()));
    }
}
