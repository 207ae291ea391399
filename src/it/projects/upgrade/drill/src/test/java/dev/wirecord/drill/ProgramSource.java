package dev.wirecord.drill;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.StructSchema;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes a program that calls every constructor, accessor, builder method and index method of a catalog. For each input
 * line of record, version and hex, it prints the bytes of a copy made with constructors, those of a copy made with
 * builders, and the number of elements that the indexes found.
 */
final class ProgramSource {

    private static final String TEMPLATE = """
            import dev.wirecord.codec.*;
            import java.nio.file.*;
            import java.util.*;
            import java.util.function.*;

            public class Program {
                static final Map<String, BiFunction<Integer, byte[], String>> MESSAGES = new HashMap<>();
                static int found;

                public static void main(String[] arguments) throws Exception {
                    CodecRegistry registry = CodecRegistry.load();
                    %s
                    for (String line : Files.readAllLines(Path.of(arguments[0]))) {
                        String[] words = line.split(" ", -1);
                        String result;
                        try {
                            result = MESSAGES.get(words[0]).apply(Integer.valueOf(words[1]), HexFormat.of().parseHex(words[2]));
                        } catch (LinkageError e) {
                            result = e.getClass().getSimpleName();
                        }
                        System.out.println(words[0] + " " + words[1] + " " + result);
                    }
                }

                static <T> void add(MessageCodec<T> codec, UnaryOperator<T> construct, UnaryOperator<T> build) {
                    MESSAGES.put(codec.recordType().getName(), (version, bytes) -> {
                        found = 0;
                        T message = codec.at(version).decode(bytes);
                        return HexFormat.of().formatHex(codec.at(version).encode(construct.apply(message))) + " "
                                + HexFormat.of().formatHex(codec.at(version).encode(build.apply(message))) + " " + found;
                    });
                }

                // The JVM links a call when it runs, so an element is copied even if the list has none.
                static <T> List<T> each(List<T> list, T blank, UnaryOperator<T> copy) {
                    copy.apply(blank);
                    return list == null ? null : list.stream().map(copy).toList();
                }

                static <T> T one(T struct, T blank, UnaryOperator<T> copy) {
                    copy.apply(blank);
                    return struct == null ? null : copy.apply(struct);
                }

                %s
            }
            """;

    private final Map<Class<?>, String> methods = new LinkedHashMap<>();

    private ProgramSource() {}

    static String of(List<MessageCodec<?>> codecs) {
        ProgramSource source = new ProgramSource();
        StringBuilder messages = new StringBuilder();
        for (MessageCodec<?> codec : codecs) {
            source.addRecord(codec.recordType(), codec.schema().body());
            messages.append("add(registry.codec(%s.class), Program::construct%2$s, Program::build%2$s);\n"
                    .formatted(codec.recordType().getCanonicalName(), id(codec.recordType())));
        }
        return TEMPLATE.formatted(messages, String.join("", source.methods.values()));
    }

    private void addRecord(Class<?> record, StructSchema struct) {
        List<String> arguments = new ArrayList<>();
        StringBuilder setters = new StringBuilder();
        List<String> key = new ArrayList<>();
        RecordComponent[] components = record.getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            String value = "value." + components[i].getName() + "()";
            // The component for unknown tagged fields is last, and is not in the schema.
            FieldSchema field = i < struct.fields().size() ? struct.fields().get(i) : null;
            if (field != null && field.mapKey()) {
                key.add(value);
            }
            String copy = field == null ? value : copy(value, components[i], field);
            arguments.add(copy.formatted("construct"));
            setters.append(".%s(%s)".formatted(components[i].getName(), copy.formatted("build")));
        }
        String index = """
                found += %1$s.of(List.of(value)).findAll(%2$s).size();
                found += %1$s.of(List.of(value)).find(%2$s).stream().count();
                """.formatted(companion(record, "Index"), String.join(", ", key));
        methods.put(record, """
                static %1$s construct%6$s(%1$s value) {
                    %2$s
                    return new %1$s(%3$s);
                }

                static %1$s build%6$s(%1$s value) {
                    return %4$s.from(new %4$s()%5$s.build()).build();
                }
                """.formatted(
                        record.getCanonicalName(),
                        key.isEmpty() ? "" : index,
                        String.join(", ", arguments),
                        companion(record, "Builder"),
                        setters,
                        id(record)));
    }

    /** Returns the format of an expression that copies a component, with a place for the name of the copying methods. */
    private String copy(String value, RecordComponent component, FieldSchema field) {
        FieldType type = field.type() instanceof ArrayType array ? array.element() : field.type();
        if (!(type instanceof StructSchema struct)) {
            return value;
        }
        Class<?> record = component.getGenericType() instanceof ParameterizedType list
                ? (Class<?>) list.getActualTypeArguments()[0]
                : component.getType();
        addRecord(record, struct);
        return (field.type() instanceof ArrayType ? "each(" : "one(") + value + ", new " + companion(record, "Builder")
                + "().build(), Program::%s" + id(record) + ")";
    }

    /** Returns the suffix of a record's methods. javac takes minutes to resolve hundreds of overloads. */
    private static String id(Class<?> record) {
        return record.getName().replaceAll("[.$]", "_");
    }

    private static String companion(Class<?> record, String suffix) {
        return record.getName().replace('$', '_') + suffix;
    }
}
