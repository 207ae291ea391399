package dev.wirecord.properties;

import dev.wirecord.record.Records;
import dev.wirecord.type.TaggedFields;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Describes a value so that two descriptions are equal exactly if the contents are, including those of arrays. */
final class DeepText {

    private DeepText() {}

    static String of(Object value) {
        if (value == null) {
            return "null";
        }
        if (value instanceof Record) {
            return join(
                    value.getClass().getSimpleName(),
                    Stream.of(value.getClass().getRecordComponents())
                            .map(component -> component.getName() + "=" + of(get(component, value))));
        }
        Optional<List<Object>> fields = fieldsOfClass(value);
        if (fields.isPresent()) {
            return join(
                    value.getClass().getSimpleName(),
                    fields.orElseThrow().stream().map(DeepText::of));
        }
        if (value instanceof Map<?, ?> map) {
            return join(
                    "Map",
                    map.entrySet().stream()
                            .map(entry -> of(entry.getKey()) + "=" + of(entry.getValue()))
                            .sorted());
        }
        if (value instanceof Collection<?> collection) {
            Stream<String> elements = collection.stream().map(DeepText::of);
            return value instanceof Set ? join("Set", elements.sorted()) : join("List", elements);
        }
        if (value instanceof Optional<?> optional) {
            return join("Optional", optional.stream().map(DeepText::of));
        }
        if (value instanceof TaggedFields tags) {
            return join("Tags", StreamSupport.stream(tags.spliterator(), false).map(DeepText::of));
        }
        return scalarOrArray(value);
    }

    /** Returns the fields of a class that {@link ClassSource} has printed; empty for any other value. */
    static Optional<List<Object>> fieldsOfClass(Object value) {
        if (value instanceof Record || value.getClass().getClassLoader() == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(Arrays.asList((Object[])
                    value.getClass().getMethod(ClassSource.COMPONENTS).invoke(value)));
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(value.getClass().getName(), e);
        }
    }

    static Object get(RecordComponent component, Object record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(component.toString(), e);
        }
    }

    private static String scalarOrArray(Object value) {
        if (value instanceof Records records) {
            return "Records" + of(records.buffer());
        }
        if (value instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return of(bytes);
        }
        if (value instanceof byte[] bytes) {
            return "0x" + HexFormat.of().formatHex(bytes);
        }
        if (value.getClass().isArray()) {
            return join("Array", IntStream.range(0, Array.getLength(value)).mapToObj(i -> of(Array.get(value, i))));
        }
        return value instanceof String text
                ? '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"'
                : value.toString();
    }

    private static String join(String kind, Stream<String> parts) {
        return parts.collect(Collectors.joining(", ", kind + "[", "]"));
    }
}
