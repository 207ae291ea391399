package dev.wirecord.jmh.value;

import java.util.List;
import java.util.function.Function;
import org.apache.fory.Fory;
import org.apache.fory.ThreadSafeFory;
import org.apache.fory.config.Language;

/**
 * Apache Fory on the application's records, in its fastest thread-safe config: one instance per thread, Java mode,
 * registered classes, no reference tracking, and schema-consistent mode, which gives up schema evolution.
 */
public final class ForyFormats {

    private static final ThreadSafeFory FORY = newFory();

    private ForyFormats() {}

    private static ThreadSafeFory newFory() {
        ThreadSafeFory fory = Fory.builder()
                .withLanguage(Language.JAVA)
                .withCompatible(false)
                .withRefTracking(false)
                .requireClassRegistration(true)
                .withCodegen(true)
                // The first round trip then generates the serializers, before anything is measured.
                .withAsyncCompilation(false)
                .buildThreadLocalFory();
        List.of(
                        Tick.class,
                        Click.class,
                        Order.class,
                        Order.Line.class,
                        Article.class,
                        Series.class,
                        Rich.class,
                        Rich.Status.class)
                .forEach(fory::register);
        return fory;
    }

    /** Returns the format for a shape. */
    public static Format<?> of(Shape shape) {
        return of(shape, new Values(shape).next().getClass());
    }

    private static <T> Format<T> of(Shape shape, Class<T> type) {
        return new Format<>(
                shape,
                type,
                (topic, value) -> FORY.serialize(value),
                (topic, bytes) -> FORY.deserialize(bytes, type),
                Function.identity());
    }
}
