/** A module with a custom message and Kafka's catalog. */
module org.example.parcels {
    requires static dev.wirecord.annotation;
    requires dev.wirecord.kafka;
    requires dev.wirecord.runtime;

    provides dev.wirecord.codec.CodecProvider with
            org.example.parcels.Codecs;
}
