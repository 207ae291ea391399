package dev.wirecord.netty;

import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DuplexChannel;

/** Pauses and resumes reading from a client. Its methods are called on the handler's executor. */
final class ClientReads {

    private final ChannelHandlerContext ctx;

    /** With autoRead, the event loop would fill the queue of a separate executor for as long as that is busy. */
    private final boolean readsOnDemand;

    private boolean isReadRequested;

    ClientReads(ChannelHandlerContext ctx) {
        this.ctx = ctx;
        this.readsOnDemand = !ctx.executor().equals(ctx.channel().eventLoop());
    }

    void setEnabled(boolean enabled) {
        ChannelConfig config = ctx.channel().config();
        boolean autoRead = enabled && !readsOnDemand;
        if (config.isAutoRead() != autoRead && !(autoRead && hasEnded())) {
            config.setAutoRead(autoRead);
        }
        if (enabled && readsOnDemand && !isReadRequested) {
            isReadRequested = true;
            ctx.channel().eventLoop().execute(() -> {
                if (!hasEnded()) {
                    ctx.read();
                }
            });
        }
    }

    /**
     * Returns whether the input has ended. Epoll reads up to the end even while reading is paused, and in
     * Netty 4.2 a read after that fails the channel, with the requests that are still waiting.
     */
    boolean hasEnded() {
        return !ctx.channel().isOpen()
                || (ctx.channel() instanceof DuplexChannel duplex && duplex.isActive() && duplex.isInputShutdown());
    }

    void readComplete() {
        isReadRequested = false;
    }
}
