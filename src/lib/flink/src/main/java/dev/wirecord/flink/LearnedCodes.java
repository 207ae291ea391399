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
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The enum codes and sealed cases that a record knows, but that the job which wrote the state kept as unknown values. A key
 * with one usually gets another hash code, and so another key group. Thread-safe.
 */
final class LearnedCodes {

    private static final Logger LOG = LoggerFactory.getLogger(LearnedCodes.class);
    private static final int MAX_SHIFT = 64;

    /** A key's hash code as a linear function of the number that is added to its codes. */
    private record Line(int intercept, int slope) {
        int at(int shift) {
            return intercept + shift * slope;
        }
    }

    private final MessageCodec<?> codec;
    private final IdentityHashMap<FieldSchema, Set<Integer>> codes;
    private volatile boolean hasWarned;

    LearnedCodes(MessageCodec<?> codec, IdentityHashMap<FieldSchema, Set<Integer>> codes) {
        this.codec = codec;
        this.codes = codes;
    }

    boolean isEmpty() {
        return codes.isEmpty();
    }

    /** Logs that state may be lost, for a state backend that restores its keys without reading them. */
    void warnOfUncheckedKeys() {
        LOG.warn("{}", warning("This state backend cannot check that."));
    }

    String warning(String reason) {
        return "The keyBy key " + codec.recordType().getName() + " now knows "
                + codes.entrySet().stream()
                        .flatMap(entry -> entry.getValue().stream().map(code -> describe(entry.getKey(), code)))
                        .sorted()
                        .collect(Collectors.joining(", "))
                + ". If the state has keys with such a code, and it enters their hashCode(), their state will not be"
                + " found. " + reason + " " + KeyHash.LEARNED_REMEDY;
    }

    /**
     * Returns why the state of a stored key would not be found. If that cannot be decided, it logs a warning and checks no
     * further key.
     *
     * <p>The old class is gone, so its hash code is extrapolated from those of keys whose codes are still unknown. That is
     * exact if a code enters the hash code linearly, as in a record's, or not at all.
     */
    Optional<String> conflictWith(byte[] key) {
        if (hasWarned) {
            return Optional.empty();
        }
        Probe original = new Probe(key, 0);
        if (original.found.isEmpty()) {
            return Optional.empty();
        }
        Line line = lineOf(key);
        if (line != null && line.at(0) == codec.decodeWithVersion(key.clone()).hashCode()) {
            return Optional.empty();
        }
        if (line != null && IntStream.rangeClosed(-MAX_SHIFT, MAX_SHIFT).allMatch(shift -> isOn(line, key, shift))) {
            return Optional.of("Cannot restore the state of "
                    + codec.recordType().getName() + ": a keyBy key has "
                    + String.join(", ", original.found) + ", which was unknown when the state was written. Its hash"
                    + " code has changed, so its state would not be found. " + KeyHash.LEARNED_REMEDY);
        }
        hasWarned = true;
        LOG.warn("{}", warning("The old result of this hashCode() cannot be computed."));
        return Optional.empty();
    }

    /** Returns the line through the hash codes of the two nearest consecutive unknown codes, or null if there are none. */
    private @Nullable Line lineOf(byte[] key) {
        for (int distance = 1; distance <= MAX_SHIFT; distance++) {
            for (int shift : new int[] {distance, -distance - 1}) {
                Integer first = new Probe(key, shift).hash();
                Integer second = first == null ? null : new Probe(key, shift + 1).hash();
                if (first != null && second != null) {
                    return new Line(first - shift * (second - first), second - first);
                }
            }
        }
        return null;
    }

    private boolean isOn(Line line, byte[] key, int shift) {
        Integer hash = new Probe(key, shift).hash();
        return hash == null || hash == line.at(shift);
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
