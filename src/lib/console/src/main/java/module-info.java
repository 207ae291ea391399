/** A JSON lines formatter and reader for Kafka's console consumer and producer. */
// Kafka's jars have no module descriptors, so their module names come from the jars.
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
module dev.wirecord.console {
    requires static org.jspecify;
    requires com.fasterxml.jackson.databind;
    requires dev.wirecord.json;
    requires transitive kafka.clients;
    requires transitive kafka.tools.api;

    exports dev.wirecord.console;
}
