package org.example.parcels;

import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseBrokerBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.serde.WirecordSerde;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Writes events by name, and serves Kafka's Metadata API. */
public final class Parcels {

    private Parcels() {}

    public static void main(String[] args) {
        try (WirecordSerde<ParcelEvent> serde = WirecordSerde.of(ParcelEvent.class)) {
            Examples.byFileName().forEach((name, event) -> {
                byte[] bytes = serde.serializer().serialize("parcels", event);
                System.out.println(name + ": " + HexFormat.of().formatHex(bytes));
                System.out.println(
                        "  read back: " + event.equals(serde.deserializer().deserialize("parcels", bytes)));
            });
        }

        Filter metadata = Filter.serve(MetadataRequest.class, 1, 12, (request, context) -> {
            var broker = new MetadataResponse_MetadataResponseBrokerBuilder()
                    .nodeId(7)
                    .host("depot.example")
                    .port(9092)
                    .build();
            return CompletableFuture.completedFuture(new MetadataResponseBuilder()
                    .clusterId("parcels")
                    .controllerId(7)
                    .brokers(List.of(broker))
                    .build());
        });
        try (KafkaServer server = KafkaServer.service().filter(metadata).start()) {
            try (KafkaConnection client = KafkaConnection.open(server.address())) {
                MetadataResponse response =
                        client.send(new MetadataRequestBuilder().build()).join();
                System.out.println("cluster " + response.clusterId() + ", controller " + response.controllerId());
                response.brokers()
                        .forEach(each -> System.out.println(
                                "broker " + each.nodeId() + " at " + each.host() + ":" + each.port()));
            }
            System.out.println("closed gracefully: " + server.closeGracefully(Duration.ofSeconds(30)));
        }
    }
}
