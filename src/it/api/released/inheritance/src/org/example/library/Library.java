package org.example.library;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.RequestNotHandledException;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.serde.WirecordDeserializer;
import dev.wirecord.serde.WirecordSerializer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Writes class events, and calls a service across its restart. */
public final class Library {

    private Library() {}

    public static void main(String[] args) {
        writeEvents();
        callService();
    }

    private static void writeEvents() {
        Map<String, String> configs = Map.of(
                "wirecord.value.topics", "loans:org.example.library.Loaned:1-2, returns:org.example.library.Returned");
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(Library.class.getClassLoader());
        try (WirecordSerializer<BaseEvent> serializer = new WirecordSerializer<>();
                WirecordDeserializer<BaseEvent> deserializer = new WirecordDeserializer<>()) {
            serializer.configure(configs, false);
            deserializer.configure(configs, false);
            Examples.byFileName().forEach((name, event) -> {
                String topic = event instanceof Loaned ? "loans" : "returns";
                byte[] bytes = serializer.serialize(topic, event);
                System.out.println(name + ": " + HexFormat.of().formatHex(bytes));
                System.out.println("  read back: " + event.equals(deserializer.deserialize(topic, bytes)));
            });

            BaseEvent loan = Examples.byFileName().get("loaned-v1");
            Loaned decoded = (Loaned) deserializer.deserialize("loans_retry_1000", serializer.serialize("loans", loan));
            decoded.titles.add("Walden");
            System.out.println("modified: " + decoded);
            for (String topic : new String[] {"loans_retry_1000", "dead-letter-topic-in", "error.loans.billing"}) {
                System.out.println(topic + ": " + serializer.serialize(topic, loan).length + " bytes");
            }
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    private static void callService() {
        KafkaConnection connection;
        int port;
        try (KafkaServer first = start(0, 3)) {
            port = Integer.parseInt(first.address().replaceAll(".*:", ""));
            connection = KafkaConnection.to(first.address())
                    .registry(codecs())
                    .sasl(SaslLogin.plain("desk", "secret"))
                    .reconnect(true)
                    .open();
            // The first handler completes only when the second has run.
            CompletableFuture<CopiesResponse> waiting = connection.send(new CopiesRequest("wait"));
            System.out.println("release: " + call(connection, "release"));
            System.out.println("wait: " + waiting.join());
            System.out.println("unknown: " + call(connection, "Walden"));
            System.out.println("oversized: " + call(connection, "x".repeat(20_000)));
            System.out.println("before the restart: " + call(connection, "Emma"));
            System.out.println("closed gracefully: " + first.closeGracefully(Duration.ofSeconds(30)));
        }
        try (KafkaServer second = start(port, 4)) {
            System.out.println("after the restart: " + call(connection, "Emma"));
            connection.close();
            System.out.println("closed gracefully: " + second.closeGracefully(Duration.ofSeconds(30)));
        }
        Throwable failure = connection
                .send(new CopiesRequest("Emma"))
                .handle((response, e) -> e)
                .join();
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        System.out.println("not handled after close: " + (cause instanceof RequestNotHandledException));
    }

    private static CodecRegistry codecs() {
        return CodecRegistry.load(Library.class.getClassLoader());
    }

    private static KafkaServer start(int port, int copies) {
        CompletableFuture<CopiesResponse> released = new CompletableFuture<>();
        return KafkaServer.service()
                .registry(codecs())
                .address(new InetSocketAddress("127.0.0.1", port))
                .sasl(SaslUsers.of(Map.of("desk", "secret")))
                .maxRequestBytes(10_000)
                .maxTotalInFlightBytes(1 << 20)
                .filter(Filter.serve(CopiesRequest.class, (request, context) -> {
                    CopiesResponse found = new CopiesResponse(KafkaError.NONE, copies);
                    return switch (request.title()) {
                        case "Emma" -> CompletableFuture.completedFuture(found);
                        case "wait" -> released;
                        case "release" -> {
                            released.complete(found);
                            yield released;
                        }
                        default -> context.reject(KafkaError.RESOURCE_NOT_FOUND);
                    };
                }))
                .start();
    }

    /** Sends an idempotent request, and repeats it if the connection was lost. */
    private static CopiesResponse call(KafkaConnection connection, String title) {
        for (int attempt = 1; ; attempt++) {
            try {
                return connection.send(new CopiesRequest(title)).join();
            } catch (CompletionException e) {
                if (attempt == 3 || !(e.getCause() instanceof IOException)) {
                    throw e;
                }
            }
        }
    }
}
