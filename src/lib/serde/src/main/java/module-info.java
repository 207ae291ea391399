/** Kafka serializers and deserializers for annotated records. */
// kafka-clients has no module descriptor, so its module name comes from its jar.
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
module dev.wirecord.serde {
    requires static org.jspecify;
    requires transitive dev.wirecord.runtime;
    requires transitive kafka.clients;

    exports dev.wirecord.serde;
}
