package dev.wirecord.net.internal.client;

import dev.wirecord.codec.ApiVersionRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The implementation of a {@code KafkaConnection}, which has the contracts of these methods. Thread-safe. */
public interface Client {

    /** Connects, and blocks until requests can be sent. */
    static Client open(ClientConfig config) throws IOException {
        SocketClient first = SocketClient.connect(config);
        return config.reconnects() ? new ReconnectingClient(config, first) : first;
    }

    <R> CompletableFuture<R> send(Object request, Class<R> response);

    CompletableFuture<ByteBuffer> sendFrame(ByteBuffer request);

    List<ApiVersionRange> versions();

    boolean isOpen();

    void close();
}
