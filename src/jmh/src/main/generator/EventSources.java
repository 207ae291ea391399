import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** Writes the events of the NullableEvents, EventsByName and SmallerCopies benchmarks into the source directory that is its only argument. */
public final class EventSources {

    /** A component type, and an expression for a random value. */
    private record Component(String type, String value) {}

    /** A property of a bean, and the expression that gets its value from the record {@code source}. */
    private record Property(String type, String name, String value) {

        Property(String type, String name) {
            this(type, name, "source." + name + "()");
        }
    }

    /** The components of a sparse event. Half of them are strings, as in a row of a database. */
    private static final List<Component> SPARSE_CYCLE = List.of(
            new Component("String", "events.orderId()"),
            new Component("Long", "(long) events.below(10_000_000)"),
            new Component("String", "\"note \" + events.below(1_000)"),
            new Component("java.time.Instant", "events.time()"),
            new Component("String", "\"c\" + events.below(100)"),
            new Component("Integer", "events.below(1_000)"),
            new Component("String", "\"user\" + events.below(100_000) + \"@example.com\""),
            new Component("Boolean", "events.below(2) == 0"),
            new Component("String", "\"+1555\" + events.below(10_000_000)"),
            new Component("java.math.BigDecimal", "events.amount(100_000)"));

    private static final int SPARSE_WIDTH = 60;

    private static final String SPARSE_TEMPLATE = """
            package dev.wirecord.jmh.wide;

            import dev.wirecord.annotation.KafkaEvent;
            import dev.wirecord.jmh.value.Events;

            @KafkaEvent(byName = %4$s)
            public record %3$s(
                    %1$s) {

                public static %3$s random(Events events) {
                    return new %3$s(%2$s);
                }
            }
            """;

    private static final String PROTOBUF_TEMPLATE = """
            package dev.wirecord.jmh.wide;

            import dev.wirecord.jmh.value.Proto;

            public final class SparseProtobuf {
                private SparseProtobuf() {}

                public static Proto.SparseEvent of(SparseEvent event) {
                    Proto.SparseEvent.Builder builder = Proto.SparseEvent.newBuilder();
                    %s
                    return builder.build();
                }
            }
            """;

    private static final String BEAN_TEMPLATE = """
            package dev.wirecord.jmh.wide;

            import dev.wirecord.jmh.value.InvoiceIssued;
            import java.math.BigDecimal;
            import java.time.Instant;
            import java.time.LocalDate;
            import java.util.ArrayList;
            import java.util.Arrays;
            import java.util.List;
            import java.util.UUID;

            %1$s
            public class %2$s {
                %4$s

                public static %2$s of(%3$s source) {
                    %2$s bean = new %2$s();
                    %5$s
                    return bean;
                }

                private List<Object> values() {
                    return Arrays.asList(%6$s);
                }

                @Override
                public boolean equals(Object other) {
                    return other instanceof %2$s that && values().equals(that.values());
                }

                @Override
                public int hashCode() {
                    return values().hashCode();
                }
            }
            """;

    private static final String PROPERTY_TEMPLATE = """
            private %1$s %2$s;

                public %1$s get%3$s() {
                    return %2$s;
                }

                public void set%3$s(%1$s %2$s) {
                    this.%2$s = %2$s;
                }
            """;

    // A benchmark stores nothing, so it needs no lock.
    private static final String BY_NAME =
            "@dev.wirecord.annotation.KafkaEvent(byName = true) @SuppressWarnings(\"wirecord\")";

    private final Path directory;

    private EventSources(Path directory) {
        this.directory = directory;
    }

    public static void main(String[] args) throws IOException {
        EventSources sources = new EventSources(Files.createDirectories(Path.of(args[0], "dev/wirecord/jmh/wide")));
        sources.writeSparseEvents();
        sources.writeInvoiceBeans();
    }

    private void writeSparseEvents() throws IOException {
        Files.writeString(directory.resolve("SparseEvent.java"), sparseSource("SparseEvent", false));
        Files.writeString(directory.resolve("NamedSparseEvent.java"), sparseSource("NamedSparseEvent", true));
        Files.writeString(directory.resolve("SparseProtobuf.java"), protobufSource());
        writeBean(
                BY_NAME,
                "SparseBean",
                "SparseEvent",
                IntStream.range(0, SPARSE_WIDTH)
                        .mapToObj(i -> new Property(
                                SPARSE_CYCLE.get(i % SPARSE_CYCLE.size()).type(), "field" + i))
                        .toArray(Property[]::new));
    }

    private void writeInvoiceBeans() throws IOException {
        writeBean(
                BY_NAME,
                "InvoiceBean",
                "InvoiceIssued",
                new Property("UUID", "id"),
                new Property("UUID", "orderId"),
                new Property("String", "number"),
                new Property("Instant", "issuedAt"),
                new Property("LocalDate", "dueOn"),
                new Property("Instant", "paidAt"),
                new Property("InvoiceIssued.State", "state"),
                new Property("PartyBean", "seller", "PartyBean.of(source.seller())"),
                new Property("PartyBean", "buyer", "PartyBean.of(source.buyer())"),
                list("ChargeBean", "charges"),
                new Property("BigDecimal", "total"));
        writeBean(
                "",
                "PartyBean",
                "InvoiceIssued.Party",
                new Property("UUID", "id"),
                new Property("String", "name"),
                new Property("Long", "account"));
        writeBean(
                "",
                "ChargeBean",
                "InvoiceIssued.Charge",
                new Property("UUID", "productId"),
                new Property("Instant", "deliveredAt"),
                new Property("BigDecimal", "rate"),
                new Property("int", "quantity"),
                new Property("BigDecimal", "amount"),
                list("LevyBean", "levies"));
        writeBean(
                "",
                "LevyBean",
                "InvoiceIssued.Levy",
                new Property("InvoiceIssued.Duty", "duty"),
                new Property("BigDecimal", "percent"),
                new Property("BigDecimal", "amount"));
    }

    private static Property list(String bean, String name) {
        return new Property(
                "List<" + bean + ">",
                name,
                "new ArrayList<>(source.%s().stream().map(%s::of).toList())".formatted(name, bean));
    }

    private void writeBean(String annotation, String name, String record, Property... properties) throws IOException {
        StringJoiner members = new StringJoiner("\n    ");
        StringJoiner assignments = new StringJoiner("\n        ");
        StringJoiner names = new StringJoiner(", ");
        for (Property property : properties) {
            String suffix = Character.toUpperCase(property.name().charAt(0))
                    + property.name().substring(1);
            members.add(PROPERTY_TEMPLATE.formatted(property.type(), property.name(), suffix));
            assignments.add("bean." + property.name() + " = " + property.value() + ";");
            names.add(property.name());
        }
        Files.writeString(
                directory.resolve(name + ".java"),
                BEAN_TEMPLATE.formatted(annotation, name, record, members, assignments, names));
    }

    private static String sparseSource(String name, boolean isByName) {
        StringJoiner components = new StringJoiner(",\n        ");
        StringJoiner values = new StringJoiner(", ");
        for (int i = 0; i < SPARSE_WIDTH; i++) {
            Component component = SPARSE_CYCLE.get(i % SPARSE_CYCLE.size());
            components.add(component.type() + " field" + i);
            values.add("events.sparse(" + component.value() + ")");
        }
        return SPARSE_TEMPLATE.formatted(components, values, name, isByName);
    }

    private static String protobufSource() {
        StringJoiner setters = new StringJoiner("\n        ");
        for (int i = 0; i < SPARSE_WIDTH; i++) {
            String value = switch (SPARSE_CYCLE.get(i % SPARSE_CYCLE.size()).type()) {
                case "java.time.Instant" -> "event.field%1$s().toEpochMilli()";
                case "java.math.BigDecimal" -> "event.field%1$s().unscaledValue().longValueExact()";
                default -> "event.field%1$s()";
            };
            setters.add(("if (event.field%1$s() != null) builder.setField%1$s(" + value + ");").formatted(i));
        }
        return PROTOBUF_TEMPLATE.formatted(setters);
    }
}
