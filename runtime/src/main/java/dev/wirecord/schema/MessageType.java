package dev.wirecord.schema;

/**
 * The kinds of message in Kafka's schemas, as codecs and schemas return them. Annotations use a different enum, {@code
 * dev.wirecord.annotation.MessageType}, whose constants never equal these.
 */
public enum MessageType {
    /** A message from a client. */
    REQUEST("request"),
    /** The answer to a request. */
    RESPONSE("response"),
    /** A request or response header. */
    HEADER("header"),
    /** A record of KRaft's metadata log; its API key is the record type number. */
    METADATA("metadata"),
    /** A message without an API key. */
    DATA("data"),
    /** The key of a coordinator's record; its API key is the record type number. */
    COORDINATOR_KEY("coordinator-key"),
    /** The value of a coordinator's record; its API key is the record type number. */
    COORDINATOR_VALUE("coordinator-value");

    private final String kafkaName;

    MessageType(String kafkaName) {
        this.kafkaName = kafkaName;
    }

    /**
     * Returns the type that Kafka's schemas call {@code kafkaName}.
     *
     * @throws IllegalArgumentException when there is no such type
     */
    public static MessageType of(String kafkaName) {
        for (MessageType type : values()) {
            if (type.kafkaName.equals(kafkaName)) {
                return type;
            }
        }
        throw new IllegalArgumentException("\"" + kafkaName + "\" is not a type of message");
    }

    /** The word for the type in Kafka's schemas. */
    public String kafkaName() {
        return kafkaName;
    }

    /** Whether messages of this type must have an API key or record type number. */
    public boolean hasApiKey() {
        return this != HEADER && this != DATA;
    }
}
