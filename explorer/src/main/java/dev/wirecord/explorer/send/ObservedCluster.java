package dev.wirecord.explorer.send;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaProxyBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A cluster behind a proxy that tells what clients say to it. */
public final class ObservedCluster implements AutoCloseable {

    private final KafkaProxy proxy;

    private ObservedCluster(KafkaProxy proxy) {
        this.proxy = proxy;
    }

    /**
     * Starts the proxy.
     *
     * @param brokers one or more addresses with commas between them
     * @param port where clients start, on the loopback address; 0 for any port that is free
     * @param tls speaks TLS with the brokers, or null
     * @throws IllegalArgumentException when an address is none
     * @throws InputException when the port is taken
     * @throws IOException when a file with keys cannot be read
     */
    public static ObservedCluster start(String brokers, int port, @Nullable TlsFiles tls) throws IOException {
        KafkaProxyBuilder options =
                KafkaProxy.builder(brokers).address(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        if (tls != null) {
            options.clusterTls(tls.context());
        }
        try {
            return new ObservedCluster(options.start());
        } catch (UncheckedIOException e) {
            throw new InputException(e.getMessage());
        }
    }

    /** Where clients start. */
    public String address() {
        return proxy.address();
    }

    /** Tells of each exchange when it is over. */
    public void listen(Consumer<Exchange> listener) {
        proxy.exchanges().listen(listener);
    }

    /** Passes each Metadata response to the observer before the client gets it. */
    public void observeMetadata(Consumer<MetadataResponse> observer) {
        proxy.on(MetadataRequest.class).change((request, response) -> {
            observer.accept(response);
            return response;
        });
    }

    /**
     * Writes all exchanges to a file.
     *
     * @throws InputException when it cannot be written
     */
    public void record(Path file) {
        try {
            proxy.record(file);
        } catch (UncheckedIOException e) {
            throw new InputException(e.getMessage());
        }
    }

    @Override
    public void close() {
        proxy.close();
    }
}
