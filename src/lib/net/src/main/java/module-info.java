/** A client, server, proxy and mock broker for the Kafka protocol. */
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
    exports dev.wirecord.net.rule;
    exports dev.wirecord.net.sasl;
}
