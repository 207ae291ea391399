package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.KafkaCodecException;
import java.io.InvalidObjectException;
import java.io.NotSerializableException;
import java.io.Serializable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The serialized form of a codec: its classes, which the reading stream resolves in its own class loader. The name and
 * components of this record are stored data.
 */
record SerializedCodec(Class<?> recordType, Class<?> codecType) implements Serializable {

    static SerializedCodec of(MessageCodec<?> codec) throws NotSerializableException {
        SerializedCodec serialized = new SerializedCodec(codec.recordType(), codec.getClass());
        if (serialized.find().isEmpty()) {
            throw new NotSerializableException(serialized.notFound());
        }
        return serialized;
    }

    /** Finds the codec of the same name in the loader of a value's class, if it can encode that class. */
    @SuppressWarnings("unchecked") // Both record classes have one name.
    static <T> Optional<MessageCodec<T>> inLoaderOf(Class<?> valueType, MessageCodec<T> codec) {
        try {
            ClassLoader loader = valueType.getClassLoader();
            Class<?> recordType = Class.forName(codec.recordType().getName(), false, loader);
            if (!recordType.isAssignableFrom(valueType)) {
                return Optional.empty();
            }
            return new SerializedCodec(
                            recordType, Class.forName(codec.getClass().getName(), false, loader))
                    .find()
                    .map(found -> (MessageCodec<T>) found);
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    @SuppressWarnings("unchecked") // A stream has no type arguments.
    MessageCodec<Object> resolve() throws InvalidObjectException {
        return (MessageCodec<Object>) find().orElseThrow(() -> new InvalidObjectException(notFound()));
    }

    private Optional<MessageCodec<?>> find() {
        return fromField().or(this::fromRegistry);
    }

    // First, because a program that passes a codec may have no service entries.
    private Optional<MessageCodec<?>> fromField() {
        try {
            var field = codecType.asSubclass(MessageCodec.class).getDeclaredField("INSTANCE");
            return field.trySetAccessible() ? ifMatching(field.get(null)) : Optional.empty();
        } catch (ReflectiveOperationException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private Optional<MessageCodec<?>> fromRegistry() {
        try {
            return ifMatching(SerdeConfigs.codecOf(recordType));
        } catch (KafkaCodecException e) {
            return Optional.empty();
        }
    }

    private Optional<MessageCodec<?>> ifMatching(@Nullable Object found) {
        return found instanceof MessageCodec<?> codec
                        && codec.getClass() == codecType
                        && codec.recordType() == recordType
                ? Optional.of(codec)
                : Optional.empty();
    }

    private String notFound() {
        return "the codec " + codecType.getName() + " of " + recordType.getName()
                + " must have an accessible static field INSTANCE, or be listed by a CodecProvider";
    }
}
