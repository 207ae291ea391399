/** Netty handlers for Kafka's protocol. */
module dev.wirecord.netty {
    requires io.netty.resolver;
    requires static io.netty.tcnative.classes.openssl;
    requires static org.jspecify;
    requires transitive dev.wirecord.net;
    requires transitive io.netty.buffer;
    requires transitive io.netty.codec;
    requires transitive io.netty.common;
    requires transitive io.netty.handler;
    requires transitive io.netty.transport;

    exports dev.wirecord.netty;
}
