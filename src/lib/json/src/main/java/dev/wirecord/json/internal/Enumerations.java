package dev.wirecord.json.internal;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.ScalarType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The numbers in Kafka's messages that have names. */
public final class Enumerations {

    private static final String BITS = " bits";
    private static final String INDENT = "  ";

    private static final Enumeration ERRORS = new Enumeration(
            "ErrorCode",
            false,
            Arrays.stream(KafkaError.values())
                    .collect(
                            Collectors.toMap(error -> (int) error.code(), KafkaError::name, (a, b) -> a, TreeMap::new)),
            List.of());

    private static final List<Enumeration> ALL = read(FactLines.of(Enumerations.class, "enumerations.txt"));

    private static final Map<String, Enumeration> BY_FIELD = ALL.stream()
            .flatMap(each -> each.fields().stream().map(field -> Map.entry(field, each)))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    private Enumerations() {}

    /** The error codes. */
    public static Enumeration errors() {
        return ERRORS;
    }

    /** All but the error codes. */
    public static List<Enumeration> all() {
        return ALL;
    }

    /**
     * What the numbers in a field are; empty when they are just numbers.
     *
     * @param message the name of the message that the field is in, however deep
     */
    public static Optional<Enumeration> of(String message, FieldSchema field) {
        FieldType type = field.type() instanceof ArrayType array ? array.element() : field.type();
        if (FieldHints.isEnum(field)) {
            return Optional.of(new Enumeration(
                    field.name(), false, FieldHints.enumNames(field), List.of(message + "." + field.name())));
        }
        if (FieldHints.isKafkaError(field)
                || (type == ScalarType.INT16 && field.name().endsWith(ERRORS.name()))) {
            return Optional.of(ERRORS);
        }
        return type == ScalarType.INT8 || type == ScalarType.INT16 || type == ScalarType.INT32
                ? Optional.ofNullable(BY_FIELD.get(message + "." + field.name()))
                : Optional.empty();
    }

    /** A line for the name, and indented ones for the numbers, and for the fields, which have no spaces. */
    private static List<Enumeration> read(List<String> lines) {
        List<Enumeration> all = new ArrayList<>();
        for (int i = 0; i < lines.size(); ) {
            String head = lines.get(i++);
            Map<Integer, String> names = new HashMap<>();
            List<String> fields = new ArrayList<>();
            for (; i < lines.size() && lines.get(i).startsWith(INDENT); i++) {
                String[] words = lines.get(i).strip().split(" ", 2);
                if (words.length == 1) {
                    fields.add(words[0]);
                } else {
                    names.put(Integer.valueOf(words[0]), words[1]);
                }
            }
            all.add(new Enumeration(head.replace(BITS, ""), head.endsWith(BITS), new TreeMap<>(names), fields));
        }
        return List.copyOf(all);
    }
}
