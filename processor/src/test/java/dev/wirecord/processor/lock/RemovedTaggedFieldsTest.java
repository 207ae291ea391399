package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The note for an event that has lost its {@code TaggedFields}. */
@Tag("slow")
class RemovedTaggedFieldsTest extends CopyFixture {

    private static final String EVENT = "@KafkaEvent(byName = true) ";

    /** Returns the types that get the note. */
    private static String noted(Workspace workspace, String declaration) {
        String log =
                workspace.withOption("-proc:only").compile(file("shop.Order", declaration.replace("EVENT ", EVENT)));
        assertFalse(log.contains("error:") || log.contains("warning:"), log);
        return String.join(" ", Page.matches("Note: \\[TaggedFieldsRemoved] (\\w+)", log));
    }

    /** The edit deletes the text in square brackets. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            EVENT record Order([TaggedFields t]) {} | Order
            @KafkaEvent(byName = false) record Order([TaggedFields t]) {} | Order
            EVENT class Order { public String a; [public TaggedFields t;] } | Order
            EVENT record Order(L a, List<L> b) { record L([TaggedFields t]) {} } | L
            EVENT record Order(@KafkaField(name = "Old") Map<String, L> a) { record L([TaggedFields t]) {} } | L
            EVENT sealed interface Order { record Paid([TaggedFields t]) implements Order {} } | Paid
            EVENT sealed interface Order { record Paid() implements Order {} [@KafkaUnknown record Other(TaggedFields t) implements Order {}] } | ''
            EVENT record Order([L l]) { record L([TaggedFields t]) {} } | ''
            EVENT record Order() { @KafkaRetired record R(L l) {} record L([TaggedFields t]) {} } | ''
            @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+") record Order([TaggedFields t]) {} | ''
            """)
    void repeatsUntilItIsSuppressed(String declaration, String type) throws IOException {
        String edited = declaration.replaceAll("\\[.*?]", "");
        assertEquals("", noted(clean(), declaration.replaceAll("[\\[\\]]", "")));

        assertEquals(type, noted(clean(), edited));
        assertEquals(type, noted(clean("-Awirecord.lock.mode=check"), edited));
        assertEquals("", noted(clean(), CONFIRMED + edited));
    }

    @Test
    void anEventThatDropsUnknownFieldsGetsNoNote() throws IOException {
        assertEquals("", noted(clean(), "EVENT record Order(TaggedFields t) {}"));
        assertEquals("", noted(clean(), "@KafkaEvent(byName = true, dropsUnknownFields = true) record Order() {}"));
    }

    @Test
    void theEventGetsTheNoteForARecordOfALibrary() throws IOException {
        Workspace library = new Workspace(Files.createDirectory(folder.resolve("library")));
        String order = "EVENT record Order(lib.Line line) {}";
        assertCompiles(library, file("lib.Line", "public record Line(TaggedFields t) {}"));
        assertEquals("", noted(clean().with(library), order));
        assertCompiles(library, file("lib.Line", "public record Line() {}"));

        assertEquals("Line", noted(clean().with(library), order));
        assertEquals("", noted(clean().with(library), CONFIRMED + order));
    }
}
