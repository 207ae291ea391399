package dev.wirecord.net.filter;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.net.internal.Catalog;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Filters in the order in which they see a request; they see its response in reverse order. Immutable and thread-safe.
 *
 * <p>A chain fails closed. It advertises only the APIs and versions of its registry, and closes the connection at any other
 * request, at a raw SASL token and at a malformed header. After an exception or a timeout the client gets an error, and the
 * request is not forwarded any further.
 *
 * <p>The builders of proxy, server and mock create a chain themselves. Other transports and unit tests call {@link #connect}:
 *
 * <pre>{@code
 * FilterConnection connection = FilterChain.of(tenant, mask).connect(clientAddress);
 * FilterCall call = connection.handle(frame, request -> completedFuture(request.respond(responseRecord)));
 * call.response().thenAccept(response -> write(response.buffers()));
 * }</pre>
 */
public final class FilterChain {

    /** The default of clients' request.timeout.ms. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private final List<Filter> filters;
    private final Duration timeout;

    /** Loaded late, because loading fails if the class path has two records for an API, which a registry can resolve. */
    private volatile @Nullable Codecs codecs;

    private FilterChain(List<Filter> filters, Duration timeout, @Nullable Codecs codecs) {
        this.filters = filters;
        this.timeout = timeout;
        this.codecs = codecs;
    }

    /** Creates a chain with a timeout of 30 seconds and the codecs of {@link CodecRegistry#load()}. */
    public static FilterChain of(Filter... filters) {
        return of(List.of(filters));
    }

    /** Creates a chain as {@link #of(Filter...)} does. */
    public static FilterChain of(List<? extends Filter> filters) {
        return new FilterChain(List.copyOf(filters), DEFAULT_TIMEOUT, null);
    }

    /**
     * Returns this chain with other codecs. Kafka's own are used for the APIs that the registry lacks.
     *
     * @throws UnknownApiException if a typed filter is for a record that the registry lacks
     */
    public FilterChain withRegistry(CodecRegistry registry) {
        return new FilterChain(filters, timeout, check(Catalog.complete(Objects.requireNonNull(registry, "registry"))));
    }

    /**
     * Returns this chain with another limit on the time that the filters spend on one request and its response. Waiting for
     * the broker does not count, so long polls and rebalances are not affected.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public FilterChain withTimeout(Duration newTimeout) {
        if (newTimeout.isZero() || newTimeout.isNegative()) {
            throw new IllegalArgumentException("timeout must be positive, but was " + newTimeout);
        }
        return new FilterChain(filters, newTimeout, codecs);
    }

    /**
     * Creates the state of one client's connection.
     *
     * @throws UnknownApiException if a typed filter is for a record that the registry lacks
     */
    public FilterConnection connect(InetSocketAddress remoteAddress) {
        Codecs known = codecs;
        if (known == null) {
            known = check(CodecRegistry.load());
            codecs = known;
        }
        return new FilterConnection(
                filters,
                known,
                new Watchdog(TimeUnit.NANOSECONDS.convert(timeout)),
                Objects.requireNonNull(remoteAddress, "remoteAddress"));
    }

    private Codecs check(CodecRegistry registry) {
        for (Filter filter : filters) {
            if (filter instanceof TypedAdapter<?, ?> typed) {
                typed.check(registry);
            }
        }
        return Codecs.of(registry);
    }
}
