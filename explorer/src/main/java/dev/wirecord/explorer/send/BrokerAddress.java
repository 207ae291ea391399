package dev.wirecord.explorer.send;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A broker's address and connection settings.
 *
 * @param address host and port, as in {@code localhost:9092}, or a comma-separated list of bootstrap servers
 * @param timeout the connect timeout, and the timeout of each request
 * @param tls enables TLS, or null
 * @param credentials enables SASL, or null
 */
public record BrokerAddress(
        String address,
        Duration timeout,
        @Nullable TlsFiles tls,
        @Nullable Credentials credentials) {}
