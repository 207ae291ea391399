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
    requires static org.jspecify;
}
