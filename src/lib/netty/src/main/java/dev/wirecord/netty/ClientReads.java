package dev.wirecord.netty;

import io.netty.channel.ChannelConfig;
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
        ChannelConfig config = ctx.channel().config();
        boolean autoRead = enabled && !readsOnDemand;
        if (config.isAutoRead() != autoRead) { // Setting it is an atomic exchange.
            config.setAutoRead(autoRead);
        }
        if (enabled && readsOnDemand && !isReadRequested) {
            isReadRequested = true;
            ctx.read();
        }
    }

    void readComplete() {
        isReadRequested = false;
    }
}
