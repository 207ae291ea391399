package dev.wirecord.properties;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prints messages that have every shape of field. While {@code Samples.reads} is set, their getters return what it gives for
 * the index of the field.
 */
final class ChangingSources {

    /** A type, and expressions for some of its values. */
    private record Shape(String type, String samples) {

        boolean takesNullable() {
            return !type.equals("long") && !type.startsWith("Optional");
        }
    }

    /** A message, and the attributes of its fields. */
    record Kind(String name, String annotation, String nullable, boolean isTagged, boolean isBean) {}

    private static final String CLASSIC =
            "@KafkaMessage(type = MessageType.DATA, versions = \"0-1\", flexible = \"1+\", adapters = {dev.wirecord.type.MillisInstant.class, dev.wirecord.type.MillisDuration.class})";
    private static final String FLEXIBLE =
            "@KafkaMessage(type = MessageType.DATA, versions = \"0\", flexible = \"0+\", adapters = {dev.wirecord.type.MillisInstant.class, dev.wirecord.type.MillisDuration.class})";

    static final List<Kind> KINDS = List.of(
            new Kind("Required", CLASSIC, "", false, false),
            new Kind("NullableLater", CLASSIC, "1+", false, false),
            new Kind("Tagged", FLEXIBLE, "", true, false),
            new Kind("TaggedNullable", FLEXIBLE, "0+", true, false),
            new Kind("ByPosition", "@KafkaEvent(byName = false)", "", false, false),
            new Kind("RequiredBean", "@KafkaEvent(byName = false)", "none", false, true),
            new Kind("ByName", "@KafkaEvent(byName = true)", "", false, false),
            new Kind("WideBean", "@KafkaEvent(byName = true)", "", false, true));

    private static final String STRINGS = "\"a\", \"bc\", \"def\"";
    private static final String ITEMS = "new Item(\"a\"), new Item(\"b\"), new Item(\"c\")";
    private static final String BYTES = "new byte[0], new byte[1], new byte[3]";
    private static final String BUFFERS = "ByteBuffer.allocate(0), ByteBuffer.allocate(1), ByteBuffer.allocate(3)";

    /** The shapes that can be nullable in only some versions. */
    private static final List<Shape> COMMON = List.of(
            values("long", "0L, 7L"),
            values("String", "\"\", \"ab\""),
            values("ByteBuffer", BUFFERS),
            values("Records", "Records.of(new byte[0]), Records.of(new byte[3])"),
            values("int[]", "new int[0], new int[1], new int[3]"),
            values("long[]", "new long[0], new long[1], new long[3]"),
            values("boolean[]", "new boolean[0], new boolean[1], new boolean[3]"),
            values("String[]", "new String[0], new String[] {\"a\"}"),
            values("Item", "new Item(\"\"), new Item(\"a\")"),
            values("Optional<Item>", "Optional.empty(), Optional.of(new Item(\"a\"))"),
            values("Optional<Color>", "Optional.empty(), Optional.of(Color.BLUE)"),
            values("Map<String, Item>", "Map.of(), Map.of(\"a\", new Item(\"\"), \"b\", new Item(\"x\"))"),
            values("Set<Integer>", "Set.of(), Set.of(1), Set.of(1, 2, 3)"),
            values("Set<Item>", "Set.of(), Set.of(" + ITEMS + ")"),
            lists("List<Boolean>", "true, false, true"),
            lists("List<Byte>", "(byte) 1, (byte) 2, (byte) 3"),
            lists("List<Short>", "(short) 1, (short) 2, (short) 3"),
            lists("List<Integer>", "1, 2, 3"),
            lists("List<Long>", "1L, 2L, 3L"),
            lists("List<Double>", "1.0, 2.0, 3.0"),
            lists("List<UUID>", "new UUID(1, 1), new UUID(2, 2), new UUID(3, 3)"),
            lists("List<String>", STRINGS),
            lists("List<byte[]>", BYTES),
            lists("List<ByteBuffer>", BUFFERS),
            lists("List<Item>", ITEMS),
            lists("List<Color>", "Color.RED, Color.BLUE, Color.RED"),
            lists("List<Instant>", "Instant.EPOCH, Instant.ofEpochSecond(1), Instant.ofEpochSecond(2)"),
            lists("Collection<Long>", "1L, 2L, 3L"),
            lists("Iterable<Long>", "1L, 2L, 3L"));

    private static final List<Shape> IN_EVENTS = List.of(
            values("Long", "0L, 7L"),
            values("Color", "Color.RED, Color.BLUE"),
            values("OpenEnum<Color>", "OpenEnum.of(Color.RED), OpenEnum.of(Color.BLUE)"),
            values("BigDecimal", "BigDecimal.ZERO, BigDecimal.TEN"),
            values("Payment", "new Card(\"1\"), new Cash()"),
            values("Object", "1, \"text\""));

    /** The last but one takes the bytes that overflow a buffer. */
    private static final List<Shape> LAST = List.of(
            values("byte[]", BYTES),
            values("TaggedFields", "TaggedFields.of(TaggedField.of(900, (byte) 1)), TaggedFields.EMPTY"));

    private static final String HEAD = """
            package changing;
            import dev.wirecord.annotation.*; import dev.wirecord.record.Records; import dev.wirecord.type.*;
            import java.math.*; import java.nio.*; import java.time.*; import java.util.*;
            import changing.Samples.*;
            """;

    static final String SAMPLES = HEAD + """
            public class Samples {
                public static java.util.function.IntFunction<Object> reads;

                static <T> T read(int field, T own) {
                    return reads == null ? own : (T) reads.apply(field);
                }

                static List<Object> prefixes(Object... all) {
                    return List.of(List.of(), List.of(all[0]), List.of(all));
                }

                public record Item(String name) {}
                public enum Color { RED, BLUE }
                public sealed interface Payment {}
                @KafkaCode(0) public record Card(String number) implements Payment {}
                @KafkaCode(1) public record Cash() implements Payment {}

                @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
                public record Outer(@KafkaField(tag = 0) Inner inner) {}
                public record Inner(@KafkaField(nullable = "0+") List<String> names) {
                    public List<String> names() { return read(0, names); }
                }

                public static class Live {
                    static List<Long> toWire(Iterable<Long> value) { return (List<Long>) value; }
                    static Iterable<Long> fromWire(List<Long> wire) { return wire; }
                }
            }
            """;

    private final Kind kind;
    private final List<Shape> shapes;

    ChangingSources(Kind kind) {
        this.kind = kind;
        boolean hasTags = kind.isTagged || kind.annotation.contains("byName");
        this.shapes = Stream.of(
                        COMMON,
                        kind.name.startsWith("Wide") ? COMMON : List.<Shape>of(),
                        kind.annotation.startsWith("@KafkaEvent") ? IN_EVENTS : List.<Shape>of(),
                        LAST)
                .flatMap(List::stream)
                .filter(shape -> !(hasTags && shape.type.equals("Records")))
                .toList();
    }

    private static Shape values(String type, String samples) {
        return new Shape(type, "List.<Object>of(" + samples + ")");
    }

    private static Shape lists(String type, String elements) {
        return new Shape(type, "Samples.prefixes(" + elements + ")");
    }

    String type(int field) {
        return shapes.get(field).type;
    }

    /** Returns the message, with an {@code INSTANCE}, and with the {@code SAMPLES} of each field. */
    String text() {
        String head = kind.isBean
                ? "class " + kind.name + " {\n" + join("\n", this::property)
                : "record " + kind.name + "(" + join(",\n", i -> annotation(i) + type(i) + " f" + i) + ") {\n"
                        + join("\n", i -> getter("f", i));
        return HEAD + kind.annotation + " public " + head
                + "\npublic static final Object INSTANCE = new " + kind.name + "("
                + (kind.isBean ? "" : join(", ", i -> type(i).equals("long") ? "0" : "null")) + ");"
                + "\npublic static final Object SAMPLES = List.of(" + join(",\n", i -> shapes.get(i).samples) + "); }";
    }

    private String property(int field) {
        return annotation(field)
                + "private %1$s f%2$d; public void setF%2$d(%1$s v) { f%2$d = v; }".formatted(type(field), field)
                + getter("getF", field);
    }

    private String getter(String prefix, int field) {
        return "public %s %s%3$d() { return Samples.read(%3$d, f%3$d); }".formatted(type(field), prefix, field);
    }

    private String annotation(int field) {
        if (type(field).equals("TaggedFields")) {
            return "";
        }
        boolean hasNullable = !kind.nullable.isEmpty() && shapes.get(field).takesNullable();
        return Stream.of(
                        hasNullable ? "nullable = \"" + kind.nullable + "\"" : "",
                        kind.isTagged ? "tag = " + field : "",
                        type(field).startsWith("Iterable") ? "adapter = Live.class" : "",
                        type(field).equals("Object") ? "adapter = dev.wirecord.json.AsJson.class" : "")
                .filter(attribute -> !attribute.isEmpty())
                .collect(joining(", ", "@KafkaField(", ") "));
    }

    private String join(String separator, IntFunction<String> perField) {
        return IntStream.range(0, shapes.size()).mapToObj(perField).collect(joining(separator));
    }
}
