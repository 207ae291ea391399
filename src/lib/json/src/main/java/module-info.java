/** Converts messages to and from the JSON format of Kafka's converters. */
module dev.wirecord.json {
    exports dev.wirecord.json;

    requires transitive dev.wirecord.runtime;
    requires com.fasterxml.jackson.databind;
    requires static org.jspecify;
}
