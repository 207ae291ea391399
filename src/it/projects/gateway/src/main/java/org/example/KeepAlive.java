package org.example;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import java.lang.System.Logger.Level;
import java.util.Objects;
import jdk.net.ExtendedSocketOptions;

/** Configures TCP keepalive so that a NAT or load balancer does not drop an idle connection. */
final class KeepAlive {

    private static final System.Logger LOG = System.getLogger(KeepAlive.class.getName());

    private static final ChannelOption<Integer> PROBES = NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT);
    private static final ChannelOption<Integer> INTERVAL = NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL);
    private static final ChannelOption<Integer> IDLE = NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE);

    /** Any other idle time was set by an administrator, and is kept. */
    private static final int SYSTEM_DEFAULT_IDLE_SECONDS = 7200;

    private KeepAlive() {}

    static void enable(Channel channel) {
        ChannelConfig config = channel.config();
        config.setOption(ChannelOption.SO_KEEPALIVE, true);
        try {
            // With fewer probes, a network partition would close an idle connection sooner than by default.
            if (Objects.equals(config.getOption(IDLE), SYSTEM_DEFAULT_IDLE_SECONDS)
                    && config.setOption(PROBES, 110)
                    && config.setOption(INTERVAL, 75)) {
                config.setOption(IDLE, 60);
            }
        } catch (ChannelException | UnsupportedOperationException e) {
            LOG.log(Level.DEBUG, "Cannot lower the idle time of TCP keepalive: " + e.getMessage());
        }
    }
}
