package dev.wirecord.flink;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.logical.Layouts;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.DefaultValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The enum codes and sealed cases that a record knows, but that the job which wrote the state kept as unknown values. A key
 * with one usually gets another hash code, and so another key group. Immutable and thread-safe.
 */
final class LearnedCodes {

    private static final int MAX_SHIFT = 64;

    private final MessageCodec<?> codec;
    private final IdentityHashMap<FieldSchema, Set<Integer>> codes;

    LearnedCodes(MessageCodec<?> codec, IdentityHashMap<FieldSchema, Set<Integer>> codes) {
        this.codec = codec;
        this.codes = codes;
    }

    boolean isEmpty() {
        return codes.isEmpty();
    }

    /** Returns the warning for a state backend that restores its keys without reading them. */
    String warning() {
        return "The keyBy key " + codec.recordType().getName() + " now knows "
                + codes.entrySet().stream()
                        .flatMap(entry -> entry.getValue().stream().map(code -> describe(entry.getKey(), code)))
                        .sorted()
                        .collect(Collectors.joining(", "))
                + ". If the state has keys with such a code, and it enters their hashCode(), their state will not be"
                + " found. This state backend cannot check that. " + KeyHash.LEARNED_REMEDY;
    }

    /**
     * Returns why the state of a stored key would not be found.
     *
     * <p>The old class is gone, so its hash code is extrapolated from those of two keys whose codes are still unknown.
     * That is exact if a code enters the hash code linearly or not at all. For any other method the key counts as lost.
     */
    Optional<String> conflictWith(byte[] key) {
        Probe original = new Probe(key, 0);
        if (original.found.isEmpty()) {
            return Optional.empty();
        }
        for (int distance = 1; distance <= MAX_SHIFT; distance++) {
            for (int shift : new int[] {distance, -distance - 1}) {
                Integer first = new Probe(key, shift).hash();
                Integer second = first == null ? null : new Probe(key, shift + 1).hash();
                if (first != null && second != null) {
                    int hash = codec.decodeWithVersion(key.clone()).hashCode();
                    return hash == first - shift * (second - first) ? Optional.empty() : lost(original);
                }
            }
        }
        return lost(original);
    }

    private Optional<String> lost(Probe key) {
        return Optional.of("Cannot restore the state of " + codec.recordType().getName() + ": a keyBy key has "
                + String.join(", ", key.found) + ", which was unknown when the state was written. Its hash code has"
                + " changed, so its state would not be found. " + KeyHash.LEARNED_REMEDY);
    }

    private static String describe(FieldSchema field, int code) {
        return "code " + code + " (" + LogicalType.of(field).codes().get(code) + ")";
    }

    /** A key in which a number is added to each learned code. */
    private final class Probe {

        private final SortedSet<String> found = new TreeSet<>();
        private final int shift;
        private final int version;
        private final FieldValues values;
        private boolean isValid = true;

        Probe(byte[] key, int shift) {
            ByteBuffer bytes = ByteBuffer.wrap(key);
            this.shift = shift;
            this.version = bytes.getShort();
            this.values = struct(codec.schema().body(), ValueReader.read(codec.schema(), version, bytes.slice()));
        }

        /** Returns the hash code, or null if a shifted code is known or out of range, or the record rejects it. */
        @Nullable Integer hash() {
            if (!isValid) {
                return null;
            }
            try {
                byte[] body = ValueWriter.write(codec.schema(), version, values);
                return codec.at(version).decode(body).hashCode();
            } catch (RuntimeException rejected) {
                return null;
            }
        }

        private FieldValues struct(StructSchema struct, FieldValues stored) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>(stored.fields());
            for (FieldSchema field : struct.fields()) {
                fields.computeIfPresent(field.name(), (name, value) -> value(field, value));
            }
            return new FieldValues(fields, stored.unknownTags());
        }

        private Object value(FieldSchema field, Object value) {
            if (value instanceof List<?> elements) {
                return elements.stream().map(element -> value(field, element)).toList();
            }
            StructSchema struct = field.struct();
            if (struct != null && value instanceof FieldValues fields) {
                for (FieldSchema each : struct.fields()) {
                    if (fields.get(each.name()) != null && isLearned(field, each.tag())) {
                        SortedMap<Integer, ByteBuffer> unknownCase = new TreeMap<>();
                        isValid &= each.tag() + shift >= 0;
                        unknownCase.put(each.tag() + shift, ByteBuffer.wrap(new byte[] {1, 0}));
                        return new FieldValues(Map.of(), unknownCase);
                    }
                }
                return struct(struct, fields);
            }
            if (value instanceof Number code && isLearned(field, code.intValue())) {
                try {
                    return DefaultValues.parse(
                            (ScalarType) Layouts.valueType(field), Long.toString(code.longValue() + shift));
                } catch (IllegalArgumentException outOfRange) {
                    isValid = false;
                }
            }
            return value;
        }

        private boolean isLearned(FieldSchema field, int code) {
            if (!codes.getOrDefault(field, Set.of()).contains(code)) {
                return false;
            }
            found.add(describe(field, code));
            isValid &= !LogicalType.of(field).codes().containsKey(code + shift);
            return true;
        }
    }
}
