package dev.wirecord.netty;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Turns on host name verification in the {@code SslHandler} of a connection to a broker. A plain {@code SSLEngine} and Netty 4.1
 * accept any trusted certificate by default. It acts at the connect, because a user's handler can add TLS as late as that.
 */
final class HostNameVerification extends ChannelOutboundHandlerAdapter {

    private final InetSocketAddress broker;

    HostNameVerification(InetSocketAddress broker) {
        this.broker = broker;
    }

    /** Fails the promise, as Netty does for any exception of this method, if the host name cannot be verified. */
    @Override
    public void connect(
            ChannelHandlerContext ctx, SocketAddress remote, @Nullable SocketAddress local, ChannelPromise promise) {
        for (var entry : ctx.pipeline()) {
            if (entry.getValue() instanceof SslHandler tls) {
                enable(tls);
            }
        }
        ctx.pipeline().remove(this);
        var _ = ctx.connect(remote, local, promise);
    }

    private void enable(SslHandler tls) {
        SSLEngine engine = tls.engine();
        SSLParameters parameters = engine.getSSLParameters();
        String algorithm = parameters.getEndpointIdentificationAlgorithm();
        boolean hasHost = engine.getPeerHost() != null
                || (parameters.getServerNames() != null
                        && !parameters.getServerNames().isEmpty());
        // As in Kafka's ssl.endpoint.identification.algorithm, the empty string turns the verification off.
        if (algorithm != null && (algorithm.isEmpty() || hasHost)) {
            return;
        }
        if (!hasHost) {
            String host = broker.getHostString();
            if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
                throw cannotVerify("the SslHandler has no host, and the broker's address has no name");
            }
            // An engine's host cannot be set later, but it verifies the server name instead if it has one.
            // A server name has no trailing dot (RFC 6066), unlike an absolute host name.
            parameters.setServerNames(List.of(new SNIHostName(host.replaceFirst("\\.$", ""))));
        }
        if (SessionResumption.hasStarted(tls)) {
            throw cannotVerify("the TLS handshake has started before the connect");
        }
        parameters.setEndpointIdentificationAlgorithm(algorithm == null ? "HTTPS" : algorithm);
        engine.setSSLParameters(parameters);
    }

    private static IllegalStateException cannotVerify(String reason) {
        return new IllegalStateException("the broker's host name cannot be verified, because " + reason + ". Build the"
                + " SslContext with endpointIdentificationAlgorithm(\"HTTPS\"), and call its newHandler(allocator, host,"
                + " port). To accept a certificate for any host, use \"\" as the algorithm");
    }
}
