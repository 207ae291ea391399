package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.MockBroker;
import dev.wirecord.oracle.broker.FreePort;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A broker that keeps its host name and gets another IP address. A hosts file stands in for DNS. */
class BrokerAddressTest {

    @Test
    void followsABrokerToItsNewIpAddress(@TempDir Path directory) throws Exception {
        assumeTrue(OS.LINUX.isCurrentOs(), "requires a second loopback address");
        int port = FreePort.choose();
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 kafka1.test\n");
        List<Gateway.Route> routes =
                List.of(new Gateway.Route(0, 1, InetSocketAddress.createUnresolved("kafka1.test", port)));
        try (MainProcess gateway = MainProcess.start(
                "moved-broker", routes, "-Djdk.net.hosts.file=" + hosts, "-Dsun.net.inetaddr.ttl=0")) {
            for (String ip : List.of("127.0.0.1", "127.0.0.2")) {
                Files.writeString(hosts, ip + " kafka1.test\n");
                try (MockBroker broker = MockBroker.builder()
                                .firstBrokerId(1)
                                .address(new InetSocketAddress(ip, port))
                                .start();
                        KafkaConnection client = KafkaConnection.to(gateway.bootstrapServers())
                                .tls(KeyStores.SHARED.context("a"))
                                .open()) {
                    broker.topic("a.orders").create(1);
                    assertEquals(
                            "orders",
                            client.send(new MetadataRequestBuilder()
                                            .topics(null)
                                            .build())
                                    .get(30, TimeUnit.SECONDS)
                                    .topics()
                                    .get(0)
                                    .name());
                }
            }
        }
    }
}
