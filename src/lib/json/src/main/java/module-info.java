/** Converts messages to and from the JSON format of Kafka's converters. */
// The targets of the qualified export are built later.
@SuppressWarnings("module")
module dev.wirecord.json {
    exports dev.wirecord.json;
    exports dev.wirecord.json.internal to
            dev.wirecord.connect,
            dev.wirecord.console;

    requires transitive dev.wirecord.runtime;
    requires com.fasterxml.jackson.databind;
    requires org.apache.commons.io;
    requires static org.jspecify;
    requires static tools.jackson.databind;

    // A module that provides a service of Jackson 3 could not be resolved without Jackson 3.
    provides com.fasterxml.jackson.databind.Module with
            dev.wirecord.json.WirecordJackson2Module;
}
