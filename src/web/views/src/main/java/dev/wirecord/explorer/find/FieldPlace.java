package dev.wirecord.explorer.find;

import dev.wirecord.schema.Versions;

/**
 * A field in a message.
 *
 * @param name its name, as JSON has it
 * @param message the name of the message
 * @param path where it is in the message, such as {@code topics[].topicId}
 * @param type its type in the words of Kafka's schemas
 * @param versions the versions of the message that have it
 * @param struct the name of the struct that declares it
 * @param kafkaName its name in the schema
 */
public record FieldPlace(
        String name, String message, String path, String type, Versions versions, String struct, String kafkaName) {

    /** Place, type and versions in a line. */
    public String text() {
        return path + ": " + type + ", v" + versions;
    }
}
