package dev.wirecord.junit;

/** Recognizes the clients of Kafka Streams, whose error handling is not up to the application. */
final class KafkaStreams {

    private KafkaStreams() {}

    /** Returns whether a client belongs to a stream thread, whose name is part of its client id. */
    static boolean isClient(String clientId) {
        return clientId.contains("-StreamThread-");
    }
}
