package dev.wirecord.processor.javatypes;

import dev.wirecord.processor.fixture.Folders;
import dev.wirecord.processor.fixture.Sources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.tools.JavaFileObject;

/**
 * A line of {@code javatypes/fields.txt}, and a message that has its type in every kind of field.
 *
 * @param name the name of the message
 * @param absent the wire value of an empty optional that is not null on the wire
 * @param isEvent whether the message is declared with {@code @KafkaEvent}
 */
record TypeCase(String name, String type, String attributes, String absent, String restrictions, boolean isEvent) {

    static final Path TYPES = Path.of("src/test/resources/javatypes/Types.java");

    static final String IMPORTS = """
            import dev.wirecord.conversation.KafkaError;
            import dev.wirecord.type.*;
            import java.math.BigDecimal;
            import java.net.URI;
            import java.nio.ByteBuffer;
            import java.time.*;
            import java.util.*;
            """;

    static List<TypeCase> all() {
        List<TypeCase> cases = new ArrayList<>();
        Folders.text(TYPES.resolveSibling("fields.txt")).lines().skip(1).forEach(line -> {
            String[] cells = (line + "|||").split(" *\\| *", -1);
            cases.add(new TypeCase("Case" + cases.size(), cells[0], cells[1], cells[2], cells[3], false));
        });
        return cases;
    }

    /** Returns the lines that are marked for events, each in an event. */
    static List<TypeCase> events() {
        return all().stream()
                .filter(each -> each.restrictions.contains("event"))
                .map(each -> new TypeCase("Event" + each.name, each.type, "", "", "", true))
                .toList();
    }

    JavaFileObject source() {
        List<String> fields = new ArrayList<>(List.of(field("always", ""), "List<Row> rows"));
        if (hasDefault()) {
            fields.add(field("added", "versions = \"2+\", ignorable = true"));
            fields.add(field("removed", "versions = \"0-2\""));
            fields.add(field("tagged", "versions = \"2+\", tag = 0, ignorable = true"));
            fields.add(field("moved", "versions = \"0+\", tagged = \"2+\", tag = 1"));
        }
        return Sources.source(
                "org.example." + name,
                IMPORTS + """
                import org.library.Types.*;

                %s
                public record %s(%s) {
                    public record Row(%s) {}
                }
                """.formatted(annotation(), name, String.join(",\n", fields), field("nested", "")));
    }

    private String annotation() {
        return isEvent
                ? "@KafkaEvent(byName = false, versions = \"0-3\")"
                : "@KafkaMessage(type = MessageType.DATA, versions = \"0-3\", flexible = \"%s\", adapters = {dev.wirecord.type.MillisInstant.class, dev.wirecord.type.MillisDuration.class})"
                        .formatted(restrictions.contains("flexible") ? "0+" : "1+");
    }

    /** Returns whether a version silently drops a component of the message. */
    static boolean isDropped(String component, int version) {
        return version < 2 && Set.of("added", "tagged").contains(component);
    }

    boolean hasDefault() {
        return !restrictions.contains("no default");
    }

    boolean isNullable() {
        return attributes.contains("nullable") || (isEvent && !type.matches("Optional.*|Note|[a-z]+"));
    }

    String field(String component, String more) {
        String separator = attributes.isEmpty() || more.isEmpty() ? "" : ", ";
        return "@KafkaField(" + attributes + separator + more + ") " + type + " " + component;
    }

    @Override
    public String toString() {
        return field(name, "");
    }
}
