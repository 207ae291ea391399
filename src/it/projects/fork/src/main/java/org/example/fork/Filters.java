package org.example.fork;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.CallFailedException;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.filter.Filter;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;

/** Runs filters on the fork's own APIs, and on its version of one of Kafka's. */
final class Filters {

    private static final UUID NO_ID = new UUID(0, 0);

    private Filters() {}

    static void run(CodecRegistry registry) {
        Filter pingingZone = Filter.of(
                HeartbeatRequest.class,
                (request, context, next) -> context.send(new PingRequest(1), 0)
                        .thenCompose(pong -> next.apply(new HeartbeatRequest(
                                request.groupId(), 1, request.memberId(), null, request.zone() + pong.number()))));
        Filter denySecret = Filter.authorize(
                (type, name, context) -> name.equals("secret") ? KafkaError.POLICY_VIOLATION : KafkaError.NONE);
        Filter counting = Filter.of(ArchiveRequest.class, ArchiveResponse.class, (request, context, next) -> {
            System.out.println("topics to archive: " + request.topics().size());
            return next.apply(request);
        });
        try (MockBroker kafka = MockBroker.builder().registry(registry).start();
                KafkaProxy proxy = KafkaProxy.builder(kafka.address())
                        .registry(registry)
                        .filter(pingingZone)
                        .filter(denySecret)
                        .filter(counting)
                        .start()) {
            kafka.topic("orders").create(1);
            kafka.topic("secret").create(1);
            kafka.on(PingRequest.class).answer(request -> new PingResponse(request.number() + 1));
            kafka.on(HeartbeatRequest.class).answer(request -> {
                System.out.println("the filtered heartbeat has zone " + request.zone());
                return new HeartbeatResponse(0, (short) 0);
            });
            kafka.on(ArchiveRequest.class, ArchiveResponse.class)
                    .answer(request -> new ArchiveResponse(request.topics().stream()
                            .map(topic -> new ArchiveResponse.Result(topic.name(), topic.topicId(), KafkaError.NONE))
                            .toList()));

            try (KafkaConnection client =
                    KafkaConnection.to(proxy.address()).registry(registry).open()) {
                for (String group : List.of("shop", "secret")) {
                    HeartbeatRequest heartbeat = new HeartbeatRequest(group, 1, "member", null, "north");
                    System.out.println("group " + group + ": error "
                            + client.send(heartbeat).join().errorCode());
                }
                ArchiveRequest.Topic byName = new ArchiveRequest.Topic("orders", NO_ID);
                for (ArchiveRequest.Topic other : List.of(
                        new ArchiveRequest.Topic("secret", NO_ID),
                        new ArchiveRequest.Topic("", topicId(kafka, registry, "secret")),
                        new ArchiveRequest.Topic("", topicId(kafka, registry, "orders")),
                        new ArchiveRequest.Topic("", new UUID(7, 7)))) {
                    System.out.println("archive: " + archive(client, List.of(byName, other)));
                }
            }
        }
    }

    /** Returns the error of each topic, or that of the whole call, which fails if one topic is denied. */
    private static Object archive(KafkaConnection client, List<ArchiveRequest.Topic> topics) {
        try {
            return client.send(new ArchiveRequest(topics), ArchiveResponse.class).join().results().stream()
                    .map(ArchiveResponse.Result::error)
                    .toList();
        } catch (CompletionException e) {
            if (e.getCause() instanceof CallFailedException failure) {
                return failure.error();
            }
            throw e;
        }
    }

    private static UUID topicId(MockBroker kafka, CodecRegistry registry, String name) {
        try (KafkaConnection client =
                KafkaConnection.to(kafka.address()).registry(registry).open()) {
            return client.send(MetadataRequest.builder().topics(null).build()).join().topics().stream()
                    .filter(topic -> name.equals(topic.name()))
                    .findFirst()
                    .orElseThrow()
                    .topicId();
        }
    }
}
