package dev.wirecord.serde;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnsupportedVersionException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/** Creates the exceptions and warnings of the serializer and the deserializer. */
final class Failures {

    private Failures() {}

    static SerializationException serializing(@Nullable String topic, Exception cause) {
        return new SerializationException(
                "Failed to serialize data" + where("for", topic) + ": " + describe(cause), cause);
    }

    /** Reports a topic without a class; {@code mapping} is null in an instance that was never configured. */
    static SerializationException noClass(boolean isSerializing, @Nullable String topic, @Nullable ByTopic<?> mapping) {
        String problem = mapping == null
                ? "no record class is configured: create this instance with of(..), or call configure(..) first"
                : "no record class is configured for this topic: add it to "
                        + SerdeConfigs.topicsConfig(mapping.isKey()) + ", or set "
                        + SerdeConfigs.classConfig(mapping.isKey()) + " for all unmapped topics"
                        + (isSerializing || mapping.isKey()
                                ? ""
                                : ". If the topic stays in its previous format, add it to "
                                        + WirecordSerde.VALUE_FALLBACK_TOPICS_CONFIG);
        String start = isSerializing
                ? "Failed to serialize data" + where("for", topic)
                : "Failed to deserialize data" + where("from", topic);
        return new SerializationException(start + ": " + problem, new IllegalStateException(problem));
    }

    static ClassCastException wrongClass(@Nullable String topic, Class<?> recordType, Object data) {
        String advice = data instanceof byte[]
                ? ". Only a WirecordSerializer that is created from configs, outside a serde, passes byte[] through"
                : "";
        return new ClassCastException("Failed to serialize data" + where("for", topic) + ": expected "
                + recordType.getName() + ", but was " + data.getClass().getTypeName() + advice);
    }

    /** Returns the warning about a value that the serializer has rejected. */
    static String rejected(RuntimeException failure) {
        return failure.getMessage() + ". This is logged once for each topic and cause";
    }

    /** Identifies the cause of a failure. Unlike its message, the result does not vary with the value. */
    static String kind(RuntimeException failure, Object data) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return data.getClass().getName() + " " + cause.getClass().getName() + " "
                + fieldPath(cause).orElse("").replaceAll("\\[[^]]*]", "");
    }

    /** Returns the path of the field that a codec's exception is about. */
    static Optional<String> fieldPath(Throwable cause) {
        if (cause instanceof MalformedMessageException malformed) {
            return malformed.fieldPath();
        }
        if (cause instanceof InvalidValueException invalid) {
            return invalid.fieldPath();
        }
        return cause instanceof UnsupportedVersionException unsupported ? unsupported.fieldPath() : Optional.empty();
    }

    /** Returns the warning about bytes that another serializer has produced. */
    static String alreadySerialized(String topic) {
        return "A value for topic " + topic + " is already a byte[], so it is written unchanged, and may not be in"
                + " Wirecord's format. Spring Cloud Stream converts values to JSON unless you set"
                + " spring.cloud.stream.bindings.<binding>.producer.use-native-encoding=true";
    }

    static SerializationException deserializing(@Nullable String topic, String problem) {
        return new SerializationException("Failed to deserialize data" + where("from", topic) + ": " + problem);
    }

    static SerializationException deserializing(@Nullable String topic, Exception cause) {
        return deserializing(topic, cause, Optional.empty());
    }

    static SerializationException deserializing(@Nullable String topic, Exception cause, Optional<String> likelyCause) {
        return new SerializationException(
                "Failed to deserialize data" + where("from", topic) + ": " + describe(cause)
                        + likelyCause.map(text -> ". Likely cause: " + text).orElse(""),
                cause);
    }

    private static String where(String preposition, @Nullable String topic) {
        return topic == null ? "" : " " + preposition + " topic " + topic;
    }

    // An exception from a record's constructor may have no message, so its class is included. The codec names the
    // record in a suppressed exception.
    private static String describe(Exception cause) {
        if (cause instanceof KafkaCodecException) {
            return String.valueOf(cause.getMessage());
        }
        return cause
                + Stream.of(cause.getSuppressed())
                        .map(context -> " (" + context.getMessage() + ")")
                        .collect(Collectors.joining());
    }
}
