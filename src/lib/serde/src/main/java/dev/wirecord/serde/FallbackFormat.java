package dev.wirecord.serde;

/**
 * The format that a topic had before Wirecord. It tells a {@link WirecordDeserializer} which data to pass to its fallback.
 * Later releases may add constants.
 */
public enum FallbackFormat {

    /** JSON in UTF-8, recognized by its first byte. */
    JSON,

    /**
     * Avro, Protobuf or JSON in the wire format of Confluent Schema Registry or Apicurio Registry, recognized by its magic byte or its schema id
     * header. The record must not have version 0, and schema ids must be below 2<sup>24</sup>.
     */
    SCHEMA_REGISTRY
}
