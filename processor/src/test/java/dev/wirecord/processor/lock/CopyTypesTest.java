package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every pair of an original's type and a copy's type. */
@Tag("slow")
class CopyTypesTest extends CopyFixture {

    private static final List<String> TYPES = List.of(
            "boolean",
            "byte",
            "short",
            "int",
            "Integer",
            "OptionalInt",
            "long",
            "float",
            "double",
            "String",
            "Optional<String>",
            "Sku",
            "LongText",
            "byte[]",
            "URI",
            "UUID",
            "BigDecimal",
            "BigInteger",
            "Date",
            "Instant",
            "Duration",
            "LocalDate",
            "LocalTime",
            "LocalDateTime",
            "OffsetDateTime",
            "ZonedDateTime",
            "Status",
            "OpenEnum<Status>",
            "Coded",
            "Line",
            "Pay",
            "List<String>",
            "Set<String>",
            "List<Long>",
            "List<Line>",
            "Map<String, Long>",
            "Map<String, Optional<Long>>",
            "Map<String, Line>",
            "Map<String, Optional<Line>>");

    private static final String MEMBERS = """
            @KafkaValue record Sku(String value) {}
            enum Status { NEW, PAID }
            enum Coded { @KafkaCode(0) NEW, @KafkaCode(1) PAID }
            record Line(String item) {}
            sealed interface Pay { record Cash() implements Pay {} }
            """;

    private static final List<String> INTS = List.of("int", "Integer", "OptionalInt");
    // An OpenEnum keeps any name.
    private static final List<String> STRINGS = List.of("String", "Optional<String>", "Sku", "OpenEnum<Status>");

    /** The pairs in which the copy gets every value unchanged, according to the stored format in the manual. */
    private static Set<String> readable() {
        Set<String> pairs = new TreeSet<>();
        TYPES.forEach(type -> pairs.add(type + " as " + type));
        INTS.forEach(one -> INTS.forEach(other -> pairs.add(one + " as " + other)));
        for (String text : List.of("String", "Optional<String>", "Sku", "URI", "Status", "OpenEnum<Status>")) {
            STRINGS.forEach(other -> pairs.add(text + " as " + other));
            pairs.add(text + " as LongText");
        }
        pairs.addAll(List.of(
                "OpenEnum<Status> as Status",
                "float as double",
                "Date as long",
                "BigInteger as BigDecimal",
                "Set<String> as List<String>"));
        return pairs;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acceptsExactlyTheTypesThatReadEveryValue(boolean isRemoved) throws IOException {
        int size = TYPES.size();
        produce("record Event(" + join(size, i -> component(i, "f" + i, "F" + i)) + ") {" + MEMBERS + "}");
        if (isRemoved) {
            // As the error for a removed primitive advises.
            Path lock = folder.resolve("producer.lock");
            Files.writeString(lock, Files.readString(lock).replace(" required", " required removed"));
            produce("record Event() {}");
        }
        // Copy i gives its type to every field.
        String copies = IntStream.range(0, size)
                .mapToObj(i -> "@KafkaEvent(byName = true, copyOf = \"Event.json\") record Copy" + i + "("
                        + join(size, field -> component(i, "f" + field + "as" + i, "F" + field))
                        + ") {}\n")
                .collect(Collectors.joining());
        JavaFileObject source = file("consumer.Copies", "class Copies {" + MEMBERS + copies + "}");

        String log = consumer("-Xmaxerrs", "10000", "-Xmaxwarns", "10000", "-proc:only")
                .compile(source);

        Set<String> accepted = new TreeSet<>();
        TYPES.forEach(one -> TYPES.forEach(other -> accepted.add(one + " as " + other)));
        // A primitive can state that it replaces null, so CopyPrimitive does not reject its type.
        Pattern.compile("error: \\[Copy(?!Primitive)\\w+] f(\\d+)as(\\d+) ")
                .matcher(log)
                .results()
                .forEach(error -> accepted.remove(TYPES.get(Integer.parseInt(error.group(1))) + " as "
                        + TYPES.get(Integer.parseInt(error.group(2)))));
        assertEquals(String.join("\n", readable()), String.join("\n", accepted));
    }

    private static String component(int type, String name, String storedName) {
        return TYPES.get(type).equals("LongText")
                ? "@KafkaField(name = \"%s\", adapter = LongText.class) String %s".formatted(storedName, name)
                : "@KafkaField(name = \"%s\") %s %s".formatted(storedName, TYPES.get(type), name);
    }

    private static String join(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(",\n"));
    }
}
