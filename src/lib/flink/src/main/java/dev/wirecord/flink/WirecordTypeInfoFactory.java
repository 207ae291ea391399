package dev.wirecord.flink;

import java.lang.reflect.Type;
import java.util.Map;
import org.apache.flink.api.common.typeinfo.TypeInfoFactory;
import org.apache.flink.api.common.typeinfo.TypeInformation;

/**
 * Makes Flink infer {@link WirecordTypeInfo#of(Class)} for a record wherever it occurs. Name this class in the record's
 * {@code @TypeInfo} annotation, or in {@code pipeline.serialization-config}.
 *
 * @param <T> the record
 */
public final class WirecordTypeInfoFactory<T> extends TypeInfoFactory<T> {

    /** Creates the factory; Flink calls this. */
    public WirecordTypeInfoFactory() {}

    @Override
    @SuppressWarnings("unchecked") // Flink passes the type that the factory is registered for.
    public TypeInformation<T> createTypeInfo(Type type, Map<String, TypeInformation<?>> genericParameters) {
        if (!(type instanceof Class<?> recordType)) {
            throw new IllegalArgumentException(
                    "type must be a record annotated with @KafkaMessage or @KafkaEvent, but was " + type);
        }
        return WirecordTypeInfo.of((Class<T>) recordType);
    }
}
