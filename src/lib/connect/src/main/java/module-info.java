/** A Kafka Connect converter for Wirecord's stored format. */
// Kafka's jars have no module descriptors, so their module names come from the jars.
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
module dev.wirecord.connect {
    requires static org.jspecify;
    requires static org.slf4j;
    requires com.fasterxml.jackson.databind;
    requires dev.wirecord.json;
    requires transitive connect.api;
    requires transitive kafka.clients;

    exports dev.wirecord.connect;

    provides org.apache.kafka.connect.storage.Converter with
            dev.wirecord.connect.WirecordConverter;
}
