package dev.wirecord.netty;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.internal.tcnative.SSL;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLParameters;

/**
 * Forces full TLS handshakes for clients with certificates. A resumed session skips the trust manager, so it admits a client
 * whose certificate was removed or has expired. A client can resume with a ticket, or from the server's session cache.
 */
final class SessionResumption {

    private SessionResumption() {}

    /** Disables resumption in a pipeline's {@code SslHandler}, unless there is none or its handshake has started. */
    static void disableIfPossible(ChannelPipeline pipeline) {
        SslHandler tls = pipeline.get(SslHandler.class);
        if (tls != null && asksForCertificates(tls) && !hasStarted(tls)) {
            disable(tls);
        }
    }

    static void disable(SslHandler tls) {
        if (hasStarted(tls)) {
            throw new IllegalStateException("session resumption must be disabled before the TLS handshake starts");
        }
        if (!asksForCertificates(tls)) {
            return;
        }
        SSLEngine engine = tls.engine();
        if (engine instanceof ReferenceCountedOpenSslEngine openSsl) {
            // This provider has no setting for one connection's use of the cache.
            if (sessions(openSsl).isSessionCacheEnabled()) {
                sessions(openSsl).setSessionCacheEnabled(false);
            }
            declineTickets(openSsl);
            return;
        }
        SSLParameters parameters = engine.getSSLParameters();
        // Replacing the user's algorithm would disable its check.
        if (parameters.getEndpointIdentificationAlgorithm() == null) {
            // Undocumented JDK behaviour: an empty algorithm checks nothing, but matches that of no session ticket.
            parameters.setEndpointIdentificationAlgorithm("");
            engine.setSSLParameters(parameters);
        }
        // Without a ticket, the client would resume from the server's session cache.
        tls.handshakeFuture().addListener(done -> engine.getSession().invalidate());
    }

    /** Throws if the client of a completed handshake can have resumed a session. */
    static void requireDisabled(ChannelPipeline pipeline) {
        SslHandler tls = pipeline.get(SslHandler.class);
        if (tls != null && asksForCertificates(tls) && !isDisabled(tls.engine())) {
            throw new IllegalStateException("the TLS handshake allowed session resumption, which admits a client whose"
                    + " certificate is no longer trusted. Call KafkaFilterHandler.disableSessionResumption(sslHandler) where"
                    + " you create the SslHandler. If its engine has an endpoint identification algorithm, also set"
                    + " -Djdk.tls.server.enableSessionTicketExtension=false");
        }
    }

    private static boolean isDisabled(SSLEngine engine) {
        if (engine instanceof ReferenceCountedOpenSslEngine openSsl) {
            return !sessions(openSsl).isSessionCacheEnabled() && !usesTickets(openSsl);
        }
        boolean declinesTickets = "".equals(engine.getSSLParameters().getEndpointIdentificationAlgorithm())
                || "false".equalsIgnoreCase(System.getProperty("jdk.tls.server.enableSessionTicketExtension"));
        return declinesTickets && !engine.getSession().isValid();
    }

    private static boolean asksForCertificates(SslHandler tls) {
        return tls.engine().getNeedClientAuth() || tls.engine().getWantClientAuth();
    }

    private static boolean hasStarted(SslHandler tls) {
        return tls.handshakeFuture().isDone() || tls.engine().getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
    }

    private static OpenSslSessionContext sessions(ReferenceCountedOpenSslEngine engine) {
        return (OpenSslSessionContext) engine.getSession().getSessionContext();
    }

    // These two hold the engine's monitor, under which Netty frees the native object.

    private static void declineTickets(ReferenceCountedOpenSslEngine engine) {
        synchronized (engine) {
            SSL.setOptions(engine.sslPointer(), SSL.SSL_OP_NO_TICKET);
        }
    }

    private static boolean usesTickets(ReferenceCountedOpenSslEngine engine) {
        synchronized (engine) {
            return (SSL.getOptions(engine.sslPointer()) & SSL.SSL_OP_NO_TICKET) == 0;
        }
    }
}
