import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;

/** Writes the records of the WideRecords and SealedEvents benchmarks into the source directory that is its only argument. */
public final class WideRecordSources {

    /** A component type, and an expression for a random value other than the default, which would not be written. */
    private record Component(String type, String value) {}

    private static final List<Component> CYCLE = List.of(
            new Component("int", "1 + draw.below(1_000_000)"),
            new Component("short", "(short) (1 + draw.below(1_000))"),
            new Component("long", "1 + draw.offset()"),
            new Component("boolean", "true"),
            new Component("String", "draw.name()"));

    private static final String TEMPLATE = """
            package dev.wirecord.jmh.wide;

            import dev.wirecord.annotation.KafkaField;
            import dev.wirecord.annotation.KafkaMessage;
            import dev.wirecord.annotation.MessageType;
            import dev.wirecord.jmh.message.Draw;

            @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
            public record Wide%1$s(
                    %2$s) {

                public static Wide%1$s random(Draw draw) {
                    return new Wide%1$s(%3$s);
                }
            }
            """;

    private static final String SEALED_TEMPLATE = """
            package dev.wirecord.jmh.wide;

            import dev.wirecord.annotation.KafkaCode;
            import dev.wirecord.annotation.KafkaEvent;
            import dev.wirecord.annotation.KafkaUnknown;
            import dev.wirecord.jmh.value.Events;
            import dev.wirecord.type.TaggedFields;

            @KafkaEvent(byName = false)
            public sealed interface Sealed%1$s {
                %2$s

                @KafkaUnknown
                record Other(TaggedFields fields) implements Sealed%1$s {}

                static Sealed%1$s random(Events events) {
                    return switch (events.below(%1$s)) {
                        %3$s
                        default -> throw new AssertionError();
                    };
                }
            }
            """;

    private WideRecordSources() {}

    public static void main(String[] args) throws IOException {
        Path directory = Files.createDirectories(Path.of(args[0], "dev/wirecord/jmh/wide"));
        for (int width : List.of(50, 70, 150)) {
            Files.writeString(directory.resolve("Wide" + width + ".java"), source(width));
        }
        for (int cases : List.of(5, 50)) {
            Files.writeString(directory.resolve("Sealed" + cases + ".java"), sealedSource(cases));
        }
    }

    private static String sealedSource(int cases) {
        StringJoiner records = new StringJoiner("\n    ");
        StringJoiner values = new StringJoiner("\n            ");
        for (int code = 0; code < cases; code++) {
            records.add(
                    "@KafkaCode(%1$s) record Step%1$s(java.util.UUID id, String order, int count) implements Sealed%2$s {}"
                            .formatted(code, cases));
            values.add("case %1$s -> new Step%1$s(events.eventId(), events.orderId(), events.below(100));"
                    .formatted(code));
        }
        return SEALED_TEMPLATE.formatted(cases, records, values);
    }

    private static String source(int width) {
        StringJoiner components = new StringJoiner(",\n        ");
        StringJoiner values = new StringJoiner(", ");
        for (int tag = 0; tag < width; tag++) {
            Component component = CYCLE.get(tag % CYCLE.size());
            components.add("@KafkaField(tag = " + tag + ") " + component.type() + " field" + tag);
            values.add(component.value());
        }
        return TEMPLATE.formatted(width, components, values);
    }
}
