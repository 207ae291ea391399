package dev.wirecord.testing;

import dev.wirecord.codec.Conversions;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.LogicalType.Unknown;
import dev.wirecord.logical.SourceFacts;
import dev.wirecord.logical.ValidValues;
import dev.wirecord.logical.ValueLimits;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.DefaultValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.testing.random.Chance;
import dev.wirecord.testing.random.RandomScalars;
import dev.wirecord.testing.random.RandomStrings;
import dev.wirecord.type.LongText;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Generates the wire values of one message version from its schema. Every other message has only small positive numbers
 * and short words, because a record with several validated fields would reject nearly all messages with edge cases.
 */
final class RandomMessages {

    // Bounds the size of messages with deeply nested arrays.
    private static final int VALUE_BUDGET = 200;
    private static final List<KafkaError> ERRORS = List.of(KafkaError.values());

    private static final List<String> URI_PREFIXES = List.of(
            "https://example.com/",
            "http://user@[::1]:8080/a%20b/../\u00e4?q=1&r=",
            "urn:example:",
            "file:///",
            "../",
            "#",
            "");
    private static final String PUNCTUATION = "&<>,;:/.%+=|_#'\"\\\n\t";

    private final MessageSchema schema;
    private final int version;
    private final Chance chance;
    private final RandomScalars scalars;
    private final RandomTimes times;
    private boolean edgeCases = true;
    private boolean allowsNulls;
    private int generated;
    private int budget;

    RandomMessages(MessageSchema schema, int version, long seed) {
        this.schema = schema;
        this.version = version;
        // Each version has its own sequence, so that adding a version does not change the values of the others.
        this.chance = new Chance(new Random(new Random(seed).nextLong() + version));
        this.scalars = new RandomScalars(chance, new RandomStrings(chance, false));
        this.times = new RandomTimes(chance);
    }

    FieldValues next() {
        edgeCases = !edgeCases;
        // Every reference of an event is nullable, but its constructor may require most of them.
        allowsNulls = generated++ % 4 != 0;
        budget = VALUE_BUDGET;
        return struct(schema.body());
    }

    private FieldValues struct(StructSchema struct) {
        Map<String, Object> values = new LinkedHashMap<>();
        SortedMap<Integer, ByteBuffer> unknownTags = new TreeMap<>();
        List<FieldSchema> cases = struct.fields().stream()
                .filter(field -> LogicalType.is(field, Kind.UNION_CASE))
                .toList();
        if (!cases.isEmpty()) {
            FieldSchema chosen = chance.of(cases);
            return new FieldValues(Map.of(chosen.name(), value(chosen, chosen.type())), unknownTags);
        }
        for (FieldSchema field : struct.fields()) {
            if (allowsNulls && field.isNullable(version) && chance.permille(200)) {
                values.put(field.name(), null);
            } else if (field.isPresent(version) && !keepsDefault(field)) {
                values.put(field.name(), value(field, field.type()));
            }
        }
        if (edgeCases && chance.permille(100)) {
            unknownTags.put(unknownTag(struct, chance.below(200)), ByteBuffer.wrap(chance.bytes(chance.below(5))));
        }
        return new FieldValues(values, unknownTags);
    }

    /** Returns the tag with an index among those that the struct does not have. The tags of a class can have gaps. */
    private static int unknownTag(StructSchema struct, int index) {
        return struct.fields().stream()
                .filter(FieldSchema::hasTag)
                .mapToInt(FieldSchema::tag)
                .sorted()
                .reduce(index, (tag, known) -> known <= tag ? tag + 1 : tag);
    }

    private boolean keepsDefault(FieldSchema field) {
        return edgeCases && chance.permille(150) && !ValidValues.isRequired(field, version);
    }

    private Object value(FieldSchema field, FieldType type) {
        budget--;

        if (type instanceof ArrayType array) {
            return array(field, array.element());
        }
        LogicalType logical = LogicalType.of(field);
        Kind kind = logical.kind();
        if (kind == Kind.DECIMAL) {
            return decimal(SourceFacts.of(field).isInteger());
        }
        if (kind == Kind.FLOAT32) {
            return (double) ((Double) scalar(ScalarType.FLOAT64)).floatValue();
        }
        if (type instanceof StructSchema struct) {
            return kind.isTimeStruct() ? times.struct(kind, edgeCases) : struct(struct);
        }
        if (kind == Kind.TIME_NANOS) {
            return type == ScalarType.UINT32 ? scalar(ScalarType.UINT32) : times.nanoOfDay();
        }
        if (kind == Kind.URI) {
            return (edgeCases ? chance.of(URI_PREFIXES) : URI_PREFIXES.get(0)) + word();
        }
        if (kind.isStandardText()) {
            return kind.example();
        }
        if (kind == Kind.TEXT) {
            return LongText.toWire((String) scalar(ScalarType.STRING));
        }
        if (kind.isJson()) {
            return LongText.toWire(new RandomJson(chance).next(kind, edgeCases));
        }
        if (logical.unknown() == Unknown.PRESERVED && edgeCases && chance.permille(300)) {
            return scalar((ScalarType) type);
        }
        if (kind == Kind.ENUM) {
            return ValidValues.constant(field, chance.of(List.copyOf(ValidValues.constants(field))));
        }
        if (kind == Kind.ERROR_CODE) {
            return chance.of(ERRORS).code();
        }
        return scalar((ScalarType) type);
    }

    private FieldValues decimal(boolean isInteger) {
        int scale = isInteger
                ? 0
                : edgeCases
                        ? chance.of(0, 2, -1, chance.below(40), ValueLimits.MAX_SCALE, -ValueLimits.MAX_SCALE)
                        : chance.below(3);
        BigInteger unscaled =
                BigInteger.valueOf((Long) scalar(ScalarType.INT64)).pow(edgeCases ? chance.of(1, 1, 3) : 1);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("Scale", scale);
        fields.put("Unscaled", ByteBuffer.wrap(Conversions.toUnscaled(new BigDecimal(unscaled, scale))));
        return new FieldValues(fields, new TreeMap<>());
    }

    private Object scalar(ScalarType type) {
        if (type == ScalarType.STRING && edgeCases && chance.permille(200)) {
            // Reveals faults in escaping and splitting.
            return word() + PUNCTUATION.substring(chance.of(0, chance.below(PUNCTUATION.length()))) + word();
        }
        Object scalar = edgeCases ? scalars.draw(type, budget > 0) : ordinary(type);
        return scalar instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : scalar;
    }

    private List<Object> array(FieldSchema field, FieldType element) {
        boolean isDistinct = ElementKeys.mustBeDistinct(field);
        // Duplicates are rare, because an adapter or a constructor may remove or reject them.
        boolean allowsDuplicates = !isDistinct && edgeCases && chance.permille(100);
        Set<Object> keys = new HashSet<>();
        List<Object> elements = new ArrayList<>();
        for (int left = arraySize(); left > 0; left--) {
            Object value = allowsDuplicates && elements.size() == 1 ? elements.get(0) : value(field, element);
            if (keys.add(isDistinct ? ElementKeys.of(field, value) : value) || allowsDuplicates) {
                elements.add(value);
            }
        }
        return elements;
    }

    private int arraySize() {
        if (budget < 0) {
            return chance.below(2);
        }
        // From 127 elements on, a compact length takes two bytes.
        return edgeCases && chance.permille(10) ? 130 : chance.of(0, 1, 1, 2, 3);
    }

    private Object ordinary(ScalarType type) {
        return switch (type) {
            case INT8, INT16, UINT16, INT32, UINT32, INT64, FLOAT64 ->
                DefaultValues.parse(type, String.valueOf(1 + chance.below(chance.of(9, 99))));
            case STRING -> word();
            case BYTES -> chance.bytes(1 + chance.below(16));
            case BOOL, UUID, RECORDS -> scalars.draw(type, false);
        };
    }

    private String word() {
        int first = chance.of('a', 'a', 'A');
        StringBuilder word = new StringBuilder();
        for (int left = 1 + chance.below(8); left > 0; left--) {
            word.append((char) (first + chance.below(26)));
        }
        return word.toString();
    }
}
