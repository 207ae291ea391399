package dev.wirecord.netty;

import dev.wirecord.net.internal.transport.FullHandshake;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.internal.tcnative.SSL;
import io.netty.util.concurrent.Future;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLSession;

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
        FullHandshake.declineTickets(engine.getSSLParameters(), engine::setSSLParameters);
        Future<Channel> handshake = tls.handshakeFuture();
        handshake.addListener(_ -> {
            // Without a ticket, the client would resume from the server's session cache.
            engine.getSession().invalidate();
            ChannelHandlerContext ctx =
                    handshake.isSuccess() ? handshake.getNow().pipeline().context(tls) : null;
            if (ctx != null && ctx.pipeline().get(RenegotiationGuard.class) == null) {
                ctx.pipeline().addBefore(ctx.name(), null, new RenegotiationGuard(engine));
            }
        });
    }

    /**
     * Invalidates the session that a TLS 1.2 client gets by renegotiating, before that handshake can complete. Netty has no event
     * for a renegotiation, so this handler checks before each encrypted write.
     */
    private static final class RenegotiationGuard extends ChannelOutboundHandlerAdapter {

        private final SSLEngine engine;

        RenegotiationGuard(SSLEngine engine) {
            this.engine = engine;
        }

        @Override
        public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
            SSLSession pending = engine.getHandshakeSession();
            if (pending != null) {
                pending.invalidate();
            }
            var _ = ctx.write(message, promise);
        }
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
        return FullHandshake.declinesTickets(engine.getSSLParameters())
                && !engine.getSession().isValid();
    }

    private static boolean asksForCertificates(SslHandler tls) {
        return tls.engine().getNeedClientAuth() || tls.engine().getWantClientAuth();
    }

    static boolean hasStarted(SslHandler tls) {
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
