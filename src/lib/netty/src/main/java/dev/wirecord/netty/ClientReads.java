package dev.wirecord.netty;

import io.netty.channel.ChannelHandlerContext;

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
        ctx.channel().config().setAutoRead(enabled && !readsOnDemand);
        if (enabled && readsOnDemand && !isReadRequested) {
            isReadRequested = true;
            ctx.read();
        }
    }

    void readComplete() {
        isReadRequested = false;
    }
}
