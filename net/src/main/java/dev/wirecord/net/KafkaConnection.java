package dev.wirecord.net;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.NegotiatedVersions;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.net.internal.client.InFlightRequests;
import dev.wirecord.net.internal.client.RequestSender;
import dev.wirecord.net.internal.transport.Endpoint;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * A connection to one broker, over which requests are sent as records and answered with records.
 *
 * <pre>{@code
 * try (KafkaConnection broker = KafkaConnection.open("localhost:9092")) {
 *     MetadataResponse all = broker.send(new MetadataRequestBuilder().topics(null).build()).join();
 * }
 * }</pre>
 *
 * <p>Each request goes out in the highest version that both sides have and that carries all of its values. Error codes
 * in responses are for the caller to look at.
 *
 * <p>Safe for use by many threads, and many requests may be open at a time. A broker handles those of one connection in
 * turn. Requests that it has not taken yet are kept in memory.
 *
 * <h2>Failures</h2>
 *
 * <p>A request that cannot be written, or whose answer cannot be read, fails alone, with a {@link KafkaCodecException}.
 * When the connection is lost, or a request is not answered in time, the connection ends: all open requests fail with the
 * same {@link java.io.IOException}, and so do later ones at once. It is a {@link java.net.SocketTimeoutException} after a
 * timeout, and an {@link javax.net.ssl.SSLException} if TLS failed.
 *
 * <h2>Threads</h2>
 *
 * <p>What follows a future, as in {@link CompletableFuture#thenApply}, runs on the thread that reads answers. It may send
 * more requests, but must not wait for them; {@link CompletableFuture#thenApplyAsync} and the like leave that thread.
 */
public final class KafkaConnection implements AutoCloseable {

    private final InFlightRequests inFlight;
    private final CodecRegistry registry;
    private final List<ApiVersionRange> brokerVersions;
    private final NegotiatedVersions versions;
    private final RequestSender sender;

    KafkaConnection(
            InFlightRequests inFlight, CodecRegistry registry, List<ApiVersionRange> brokerVersions, String clientId) {
        this.inFlight = inFlight;
        this.registry = registry;
        this.brokerVersions = brokerVersions;
        this.versions = registry.negotiate(brokerVersions);
        this.sender = new RequestSender(inFlight, registry, clientId);
    }

    /**
     * Connects without TLS or a login.
     *
     * @param broker its address, such as {@code "localhost:9092"} or {@code "PLAINTEXT://localhost:9092"}
     * @throws IllegalArgumentException if that is not exactly one address
     * @throws UncheckedIOException as {@link KafkaConnectionBuilder#open} does
     */
    public static KafkaConnection open(String broker) {
        return to(broker).open();
    }

    /**
     * Begins a connection with options; {@link KafkaConnectionBuilder#open} makes it.
     *
     * @param broker its address, such as {@code "localhost:9092"} or {@code "PLAINTEXT://localhost:9092"}
     * @throws IllegalArgumentException if that is not exactly one address
     */
    public static KafkaConnectionBuilder to(String broker) {
        return new KafkaConnectionBuilder(Endpoint.parse(broker));
    }

    /**
     * Sends a request.
     *
     * @return the response; null, as soon as the request is written, for a Produce request whose {@code acks} are 0, to which
     *     brokers say nothing
     */
    @SuppressWarnings("unchecked") // the record of a request names that of its response
    public <R> CompletableFuture<R> send(KafkaRequest<R> request) {
        return send(request, (Class<R>) Object.class);
    }

    /**
     * Sends a request whose record does not name its response, or names another one than the registry has.
     *
     * @param response the record that the registry has for the response
     * @return the response, as {@link #send(KafkaRequest)} does
     */
    public <R> CompletableFuture<R> send(Object request, Class<R> response) {
        Objects.requireNonNull(request, "request");
        try {
            int version = versions.bestFor(request);
            requireResponse(request, response);
            return sender.call(request, response, version);
        } catch (KafkaCodecException | IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Sends a request that is encoded already, for programs that work without records or pass messages on. Its version is
     * for the caller to choose, among the {@link #versions} of the broker.
     *
     * @param request the whole frame, with size prefix and header. It is copied, and its correlation id may be any
     * @return the frame of the response, with the same correlation id; null, as soon as the request is written, where brokers
     *     say nothing
     */
    public CompletableFuture<ByteBuffer> sendFrame(ByteBuffer request) {
        try {
            return sender.call(request);
        } catch (KafkaCodecException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The versions of the broker's APIs: as it says, or as {@link KafkaConnectionBuilder#versions} was told. */
    public List<ApiVersionRange> versions() {
        return brokerVersions;
    }

    private void requireResponse(Object request, Class<?> response) {
        MessageCodec<?> known =
                registry.response(registry.codec(request.getClass()).apiKey());
        if (!response.isAssignableFrom(known.recordType())) {
            throw new IllegalArgumentException(
                    "The response to " + request.getClass().getName() + " is a "
                            + known.recordType().getName() + ", not a " + response.getName());
        }
    }

    /** Closes the connection and ends its threads. Requests that are open fail. */
    @Override
    public void close() {
        inFlight.close();
    }
}
