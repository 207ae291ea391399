/** A client, server, proxy and mock broker for the Kafka protocol. */
// javac warns about the target of a qualified export, which is built later.
@SuppressWarnings("module")
module dev.wirecord.net {
    requires com.ongres.scram.client;
    requires static dev.wirecord.annotation;
    requires static org.jspecify;
    requires transitive dev.wirecord.kafka;
    requires transitive dev.wirecord.runtime;
    requires transitive java.security.sasl;

    exports dev.wirecord.net;
    exports dev.wirecord.net.capture;
    exports dev.wirecord.net.filter;
    exports dev.wirecord.net.internal.limits to
            dev.wirecord.netty;
    exports dev.wirecord.net.internal.probe to
            dev.wirecord.junit;
    exports dev.wirecord.net.internal.relay to
            dev.wirecord.netty;
    exports dev.wirecord.net.internal.transport to
            dev.wirecord.netty;
    exports dev.wirecord.net.rule;
    exports dev.wirecord.net.sasl;
}
