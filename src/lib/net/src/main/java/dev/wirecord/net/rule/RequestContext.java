package dev.wirecord.net.rule;

import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The header of a request and the connection that it arrived on. Immutable, so a handler can keep it or pass it to other threads.
 *
 * <pre>{@code
 * broker.on(ProduceRequest.class)
 *         .whereWithContext((request, context) -> context.clientId().equals("billing"))
 *         .fail(KafkaError.NOT_LEADER_OR_FOLLOWER);
 * }</pre>
 */
public interface RequestContext {
    /** Returns the API version of the request, in which its response is encoded. */
    int apiVersion();

    /** Returns the client id from the request header, or "" if that is null. Clients choose it freely. */
    String clientId();

    /** Returns the IP address and port of the client. */
    InetSocketAddress remoteAddress();

    /** Returns the node id of the broker that got the request; empty on a server and on the bootstrap port of a proxy. */
    OptionalInt brokerId();

    /**
     * Returns the user name that SASL has authenticated, without a prefix such as {@code User:}, or that a filter has set. It is
     * empty before authentication, without SASL, and on a proxy that passes SASL through.
     */
    Optional<String> principal();

    /** Returns the client's verified TLS certificate; empty without {@code requireClientCertificates()}. */
    Optional<X509Certificate> clientCertificate();
}
