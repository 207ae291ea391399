package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.net.internal.transport.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A client that pipelines requests, and reads only when a test tells it to. Correlation ids count from 1. */
final class RawClient implements Closeable {
    static final CodecRegistry REGISTRY = CodecRegistry.load();
    static final Frames FRAMES = new Frames(REGISTRY);

    private final Socket socket;
    private ByteArrayOutputStream unsent = new ByteArrayOutputStream();
    private int correlationId;

    RawClient(String address) throws IOException {
        Endpoint endpoint = Endpoint.parse(address);
        socket = new Socket(endpoint.host(), endpoint.port());
        socket.setSoTimeout((int) MockRequests.TIMEOUT.toMillis());
    }

    Socket socket() {
        return socket;
    }

    RawClient add(int version, Object request) {
        int apiKey = REGISTRY.codec(request.getClass()).apiKey();
        return add(FRAMES.encodeRequest(new RequestHeader(apiKey, version, ++correlationId, "raw"), request));
    }

    RawClient add(byte[] bytes) {
        unsent.writeBytes(bytes);
        return this;
    }

    RawClient repeat(int count, int version, Object request) {
        for (int i = 0; i < count; i++) {
            add(version, request);
        }
        return this;
    }

    /** Sends everything that was added in one write. */
    RawClient send() throws IOException {
        unsent.writeTo(socket.getOutputStream());
        unsent = new ByteArrayOutputStream();
        return this;
    }

    /** Reads a frame with its size prefix; empty if the connection is closed before its end. */
    Optional<ByteBuffer> read() throws IOException {
        try {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int size = in.readInt();
            ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(0, size);
            in.readFully(frame.array(), Integer.BYTES, size);
            return Optional.of(frame);
        } catch (EOFException | SocketException e) {
            return Optional.empty();
        }
    }

    <R> R read(int version, Class<R> response) throws IOException {
        return response.cast(FRAMES.decodeResponse(
                        read().orElseThrow(), REGISTRY.codec(response).apiKey(), version)
                .body());
    }

    int readCorrelationId() throws IOException {
        return RequestId.peekResponse(read().orElseThrow());
    }

    /** Returns the correlation ids of the complete responses that arrive until the connection is closed. */
    List<Integer> readUntilClosed() throws IOException {
        List<Integer> ids = new ArrayList<>();
        for (Optional<ByteBuffer> frame = read(); frame.isPresent(); frame = read()) {
            ids.add(RequestId.peekResponse(frame.get()));
        }
        return ids;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
