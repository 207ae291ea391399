package org.example;

import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.oracle.broker.KafkaBroker;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Three Kafka brokers and a gateway with the tenants "a" and "b", shared by the tests. Shutdown hooks stop the brokers. */
final class RealCluster {

    static final List<Gateway.Route> ROUTES = new ArrayList<>();
    static final KeyStores STORES = KeyStores.SHARED;
    static final Gateway GATEWAY;
    static final Clients OPERATOR;
    static final Clients A;
    static final Clients B;

    static {
        try {
            KafkaBroker first = KafkaBroker.start();
            for (KafkaBroker broker : List.of(first, first.join(2), first.join(3))) {
                ROUTES.add(new Gateway.Route(0, ROUTES.size() + 1, broker.address()));
            }
            GATEWAY = start(0, Main.filters());
            OPERATOR = Clients.direct(first.bootstrapServers());
            A = Clients.tenant("a", STORES, GATEWAY.bootstrapServers());
            B = Clients.tenant("b", STORES, GATEWAY.bootstrapServers());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private RealCluster() {}

    static Gateway start(int bootstrapPort, List<Filter> filters) throws Exception {
        return new Gateway(
                new InetSocketAddress("127.0.0.1", bootstrapPort), ROUTES, STORES.context("gateway"), filters);
    }

    /** Creates a topic whose partition n is on broker n + 1, waits until all three lead theirs, and returns its id. */
    static Uuid createTopic(Clients owner, String name) throws Exception {
        try (Admin admin = owner.admin()) {
            Uuid id = admin.createTopics(
                            List.of(new NewTopic(name, Map.of(0, List.of(1), 1, List.of(2), 2, List.of(3)))))
                    .topicId(name)
                    .get();
            for (int partition = 0; partition < 3; partition++) {
                Map<TopicPartition, OffsetSpec> end = Map.of(new TopicPartition(name, partition), OffsetSpec.latest());
                Clients.await(
                        "the leaders of " + name,
                        () -> admin.listOffsets(end)
                                .all()
                                .toCompletionStage()
                                .handle((offsets, error) -> error == null)
                                .toCompletableFuture()
                                .get());
            }
            return id;
        }
    }

    /** Connects to the gateway's port for broker 1, for requests that kafka-clients would not send. */
    static KafkaConnection connect(Gateway gateway, String tenant) throws Exception {
        try (Admin admin =
                A.with("bootstrap.servers", gateway.bootstrapServers()).admin()) {
            int port = admin.describeCluster().nodes().get().stream()
                    .filter(node -> node.id() == 1)
                    .findFirst()
                    .orElseThrow()
                    .port();
            return KafkaConnection.to("127.0.0.1:" + port)
                    .tls(STORES.context(tenant))
                    .open();
        }
    }
}
