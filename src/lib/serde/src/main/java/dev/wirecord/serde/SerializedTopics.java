package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import java.io.InvalidObjectException;
import java.io.NotSerializableException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The serialized form of the mapped topics of a {@link ByTopic}. The names and components of both records are stored data. */
record SerializedTopics(List<Entry> entries, boolean isKey) implements Serializable {

    /** One topic; {@code versions} is empty for a deserializer. */
    record Entry(String topic, SerializedCodec codec, String versions) implements Serializable {}

    /** Returns null if no topic is mapped, as in the streams of earlier releases. */
    static <V> @Nullable SerializedTopics of(
            @Nullable ByTopic<V> mapping, Function<V, MessageCodec<?>> codec, Function<V, String> versions)
            throws NotSerializableException {
        if (mapping == null || mapping.mapped().isEmpty()) {
            return null;
        }
        List<Entry> entries = new ArrayList<>();
        for (Map.Entry<String, V> each : mapping.mapped().entrySet()) {
            V value = each.getValue();
            entries.add(new Entry(each.getKey(), SerializedCodec.of(codec.apply(value)), versions.apply(value)));
        }
        return new SerializedTopics(entries, mapping.isKey());
    }

    /** Restores a mapping, or returns null for an instance that was not configured. */
    static <V> @Nullable ByTopic<V> resolve(
            @Nullable SerializedTopics topics,
            @Nullable V unmapped,
            boolean usesTypeHeader,
            BiFunction<MessageCodec<Object>, String, V> reader)
            throws InvalidObjectException {
        if (topics == null) {
            return unmapped == null ? null : ByTopic.forAll(unmapped).withTypeHeader(usesTypeHeader);
        }
        Map<String, V> mapped = new HashMap<>();
        for (Entry entry : topics.entries) {
            mapped.put(entry.topic, reader.apply(entry.codec.resolve(), entry.versions));
        }
        return new ByTopic<>(mapped, unmapped, topics.isKey).withTypeHeader(usesTypeHeader);
    }
}
