package dev.wirecord.jmh.value;

import dev.wirecord.jmh.wide.ChargeBean;
import dev.wirecord.jmh.wide.InvoiceBean;
import dev.wirecord.jmh.wide.LevyBean;
import dev.wirecord.jmh.wide.PartyBean;
import dev.wirecord.jmh.wide.SparseBean;
import dev.wirecord.jmh.wide.SparseEvent;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.fory.Fory;
import org.apache.fory.ThreadSafeFory;
import org.apache.fory.config.Language;
import org.apache.fory.memory.MemoryBuffer;

/**
 * Apache Fory on the application's records, in its fastest thread-safe config: one instance per thread, Java mode,
 * registered classes and no reference tracking.
 */
public enum ForyFormats {
    /** Gives up schema evolution. */
    SCHEMA_CONSISTENT(/* isCompatible= */ false),
    /** Supports schema evolution, by writing the field names and types with each value. */
    COMPATIBLE(/* isCompatible= */ true);

    @SuppressWarnings("ImmutableEnumChecker") // It is thread-safe, and not configured after the constructor.
    private final ThreadSafeFory fory;

    ForyFormats(boolean isCompatible) {
        fory = create(isCompatible);
        for (Class<?> type : List.of(
                Tick.class,
                Click.class,
                Order.class,
                Article.class,
                Series.class,
                Rich.class,
                OrderPlaced.class,
                InvoiceIssued.class,
                SparseEvent.class,
                InvoiceBean.class,
                PartyBean.class,
                ChargeBean.class,
                LevyBean.class,
                SparseBean.class,
                CommonEvents.class)) {
            fory.register(type);
            Stream.of(type.getDeclaredClasses()).forEach(fory::register);
        }
    }

    private static ThreadSafeFory create(boolean isCompatible) {
        return Fory.builder()
                .withLanguage(Language.JAVA)
                .withCompatible(isCompatible)
                .withRefTracking(false)
                .requireClassRegistration(true)
                .withCodegen(true)
                // The first round trip then generates the serializers, before anything is measured.
                .withAsyncCompilation(false)
                .buildThreadLocalFory();
    }

    /** Returns the format for a shape. */
    public Format<?> of(Shape shape) {
        return of(new Values(shape)::next, new Values(shape).next().getClass());
    }

    <T> Format<T> of(Supplier<?> values, Class<T> type) {
        return new Format<>(
                values, type, (topic, value) -> fory.serialize(value), deserializer(fory, type), Function.identity());
    }

    /** Returns the compatible mode with a reader that has registered another class under the writer's id. */
    static <T, C> Format<T> ofCopy(Supplier<?> values, Class<T> type, Class<C> copy, Function<T, C> expected) {
        int id = 1000;
        ThreadSafeFory writer = create(/* isCompatible= */ true);
        writer.register(type, id);
        ThreadSafeFory reader = create(/* isCompatible= */ true);
        reader.register(copy, id);
        return new Format<>(
                values, type, (topic, value) -> writer.serialize(value), deserializer(reader, copy), expected);
    }

    private static <T> InPlaceDeserializer<T> deserializer(ThreadSafeFory fory, Class<T> type) {
        return (bytes, offset, length) -> length == bytes.length
                ? fory.deserialize(bytes, type)
                : fory.deserialize(MemoryBuffer.fromByteArray(bytes, offset, length), type);
    }
}
