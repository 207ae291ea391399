package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.ApiVersionsResponse_ApiVersionBuilder;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The other side of one connection, which says what a test tells it to. */
final class StubBroker implements AutoCloseable {

    interface Script {
        void play(Peer peer) throws IOException, InterruptedException;
    }

    private final ServerSocket server;
    private final CompletableFuture<Void> played;

    private StubBroker(ServerSocket server, Script script) {
        this.server = server;
        this.played = CompletableFuture.runAsync(() -> play(server, script), task -> new Thread(task, "stub").start());
    }

    /** Plays the script to the first client, and then closes its connection. */
    static StubBroker start(Script script) throws IOException {
        return new StubBroker(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()), script);
    }

    private static void play(ServerSocket server, Script script) {
        try (Socket client = server.accept()) {
            script.play(new Peer(client));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Fails where the script did. */
    void verify() {
        played.orTimeout(30, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    /** The client, as the script sees it. */
    static final class Peer {

        private final Frames frames = new Frames(CodecRegistry.load());
        private final Socket client;
        private final DataInputStream in;

        private Peer(Socket client) throws IOException {
            this.client = client;
            this.in = new DataInputStream(client.getInputStream());
        }

        RequestHeader read() throws IOException {
            int size = in.readInt();
            ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size);
            in.readFully(frame.array(), Integer.BYTES, size);
            return frames.decodeRequestHeader(frame.rewind());
        }

        /** Offers version 0 of Heartbeat. */
        RequestHeader answerVersions() throws IOException {
            RequestHeader request = read();
            answerVersions(request, request.requestApiVersion(), KafkaError.NONE);
            return request;
        }

        void answerVersions(int version, KafkaError error) throws IOException {
            answerVersions(read(), version, error);
        }

        private void answerVersions(RequestHeader request, int version, KafkaError error) throws IOException {
            boolean isRefused = error != KafkaError.NONE;
            Object response = new ApiVersionsResponseBuilder()
                    .errorCode(error.code())
                    .apiKeys(
                            isRefused
                                    ? List.of()
                                    : List.of(new ApiVersionsResponse_ApiVersionBuilder()
                                            .apiKey((short) ApiKeys.HEARTBEAT)
                                            .build()))
                    .build();
            answer(request, version, response);
        }

        RequestHeader answer(Object response) throws IOException {
            RequestHeader request = read();
            answer(request, response);
            return request;
        }

        void answer(RequestHeader request, Object response) throws IOException {
            answer(request, request.requestApiVersion(), response);
        }

        private void answer(RequestHeader request, int version, Object response) throws IOException {
            write(frames.encodeResponse(
                    request.requestApiKey(), version, new ResponseHeader(request.correlationId()), response));
        }

        /** Answers with something that is no response. */
        void answerWith(byte[] bytes) throws IOException {
            read();
            write(bytes);
            waitForEnd();
        }

        void write(byte[] bytes) throws IOException {
            client.getOutputStream().write(bytes);
        }

        /** Says nothing until the client is gone. */
        void waitForEnd() throws IOException {
            in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
