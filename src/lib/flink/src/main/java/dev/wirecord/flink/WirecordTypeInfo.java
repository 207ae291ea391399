package dev.wirecord.flink;

import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import org.apache.flink.api.common.serialization.SerializerConfig;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Type information that makes Flink use a record's codec, instead of Kryo, between operators and in state. A later generation
 * of the record can restore the state.
 *
 * @param <T> the record
 */
public final class WirecordTypeInfo<T> extends TypeInformation<T> {

    private static final long serialVersionUID = 1L;

    private final CodecSerializer<T> serializer;

    private WirecordTypeInfo(CodecSerializer<T> serializer) {
        this.serializer = serializer;
    }

    /**
     * Returns type information that writes each value in the record's lowest version that loses nothing. A draft version is
     * excluded, unless the record has no other. For a {@code @KafkaEvent}, the range always starts at version 1.
     *
     * @throws UnknownApiException if the class has no generated codec
     * @throws UnsupportedVersionException if the codec does not support version ranges, or an event lacks version 1
     */
    public static <T> WirecordTypeInfo<T> of(Class<T> recordType) {
        return new WirecordTypeInfo<>(CodecSerializer.of(recordType));
    }

    /**
     * Returns type information that writes only the given versions. A ceiling keeps the state readable after a rollback, and
     * a higher start migrates the state, so that a later generation can drop the versions below it.
     *
     * @param versions a range such as {@code "1+"} or {@code "0-1"}, or a single version
     * @throws UnknownApiException if the class has no generated codec
     * @throws IllegalArgumentException if the text is neither a range nor a version
     * @throws UnsupportedVersionException if the codec does not support that range or version
     */
    public static <T> WirecordTypeInfo<T> of(Class<T> recordType, String versions) {
        return new WirecordTypeInfo<>(CodecSerializer.of(recordType, versions));
    }

    @Override
    public TypeSerializer<T> createSerializer(SerializerConfig config) {
        return serializer;
    }

    @Override
    public Class<T> getTypeClass() {
        return serializer.codec().recordType();
    }

    @Override
    public boolean isBasicType() {
        return false;
    }

    @Override
    public boolean isTupleType() {
        return false;
    }

    /** Returns false, because there is no comparator. {@code keyBy} needs none. */
    @Override
    public boolean isKeyType() {
        return false;
    }

    @Override
    public int getArity() {
        return 1;
    }

    @Override
    public int getTotalFields() {
        return 1;
    }

    @Override
    public boolean canEqual(@Nullable Object other) {
        return other instanceof WirecordTypeInfo;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WirecordTypeInfo<?> that && serializer.equals(that.serializer);
    }

    @Override
    public int hashCode() {
        return serializer.hashCode();
    }

    @Override
    public String toString() {
        return serializer.toString();
    }
}
