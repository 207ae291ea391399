package dev.wirecord.netty;

import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaConnectionBuilder;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.KafkaServerBuilder;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/** Runs the same handlers on {@link KafkaServer#service} and on Netty. */
abstract class ServiceFixture extends SocketFixture {

    enum Host {
        SERVER,
        NETTY
    }

    private final List<KafkaServer> servers = new ArrayList<>();

    @AfterEach
    void closeServers() {
        servers.forEach(KafkaServer::close);
    }

    InetSocketAddress start(Host host, List<Filter> filters) {
        return start(host, Duration.ofSeconds(TIMEOUT_SECONDS), filters);
    }

    InetSocketAddress start(Host host, Duration timeout, List<Filter> filters) {
        if (host == Host.NETTY) {
            FilterChain chain =
                    FilterChain.of(filters).withConcurrentHandlers(true).withTimeout(timeout);
            return listen(client -> client.pipeline()
                    .addLast(
                            new KafkaFrameDecoder(),
                            KafkaFilterHandler.builder(chain).build()));
        }
        KafkaServerBuilder builder = KafkaServer.service().filterTimeout(timeout);
        filters.forEach(builder::filter);
        return start(builder);
    }

    static String address(InetSocketAddress server) {
        return server.getHostString() + ":" + server.getPort();
    }

    static KafkaConnectionBuilder to(InetSocketAddress server) {
        return KafkaConnection.to(address(server));
    }

    InetSocketAddress start(KafkaServerBuilder builder) {
        KafkaServer server = builder.start();
        servers.add(server);
        return socketAddress(server.address());
    }
}
