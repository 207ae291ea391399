package org.example.fork;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.MockBroker;

/** Runs a mock and a proxy with a fork's codecs on the class path, where {@code CodecRegistry.load()} would throw. */
public final class Main {

    private Main() {}

    public static void main(String[] arguments) {
        CodecRegistry registry = CodecRegistry.loadReplacingCatalog();
        try (MockBroker kafka = MockBroker.builder().registry(registry).start();
                KafkaProxy proxy =
                        KafkaProxy.builder(kafka.address()).registry(registry).start()) {
            kafka.on(PingRequest.class).answer(request -> new PingResponse(request.number() + 1));
            kafka.on(HeartbeatRequest.class).change((request, response) -> {
                System.out.println("the mock sees zone " + request.zone() + " and error " + response.errorCode());
                return response;
            });
            proxy.on(HeartbeatRequest.class)
                    .whereWithContext((request, context) -> {
                        System.out.println("the proxy sees v" + context.apiVersion() + " from zone " + request.zone());
                        return true;
                    })
                    .onCall(2)
                    .fail(KafkaError.NOT_COORDINATOR);

            try (KafkaConnection client =
                    KafkaConnection.to(proxy.address()).registry(registry).open()) {
                HeartbeatRequest heartbeat = new HeartbeatRequest("shop", 1, "unknown", null, "north");
                for (int i = 0; i < 2; i++) {
                    System.out.println(
                            "heartbeat: error " + client.send(heartbeat).join().errorCode());
                }
                System.out.println(
                        "ping: " + client.send(new PingRequest(41)).join().number());
                int port = client.send(MetadataRequest.builder().build())
                        .join()
                        .brokers()
                        .get(0)
                        .port();
                System.out.println("broker 1 is behind the proxy: "
                        + proxy.broker(1).address().endsWith(":" + port));
            }
            System.out.println("recorded: "
                    + kafka.exchanges()
                            .of(HeartbeatRequest.class)
                            .get(0)
                            .request()
                            .zone());
        }
        Filters.run(registry);
    }
}
