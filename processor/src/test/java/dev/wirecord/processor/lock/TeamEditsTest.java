package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compare mode, and the edits after which the lock was silent or gave advice that loses data. */
@Tag("slow")
class TeamEditsTest extends LockFixture {

    private static final String COMPARE = "-Awirecord.lock.mode=compare";

    private static JavaFileObject order(String components, String members) {
        return source(
                "shop.Order",
                "@KafkaEvent(byName = false) public record Order(" + components + ", TaggedFields unknown) { " + members
                        + " }");
    }

    @Test
    void compareModeAcceptsUnreleasedEditsWithoutWriting() throws IOException {
        assertRejected("[LockMissing]", clean(COMPARE), order("int id", ""));
        Files.createFile(lock());
        assertCompiles(clean(COMPARE), order("long id", ""));
        assertCompiles(clean(), order("int id", ""));
        String released = Files.readString(lock());

        assertCompiles(clean(COMPARE), order("int id, @KafkaField(tag = 0) int tip", ""));
        assertCompiles(clean(COMPARE), order("int id, @KafkaField(tag = 0) String note", ""));
        assertRejected("[LockFieldChanged]", clean(COMPARE), order("long id", ""));
        assertRejected("[LockMessageGone]", clean(COMPARE), source("shop.Util", "class Util {}"));

        assertEquals(released, Files.readString(lock()));
    }

    @Test
    void aBlockWhoseRecordIsInADependencyGetsANote() throws IOException {
        JavaFileObject audit = source("shop.Audit", "@KafkaEvent(byName = false) public record Audit(int id) {}");
        assertCompiles(clean(), audit, order("String from, String to", ""));
        Workspace events = new Workspace(Files.createTempDirectory(folder, "events"))
                .withOption("-Awirecord.lock=" + folder.resolve("events.lock"));
        assertCompiles(events, order("String to, String from", ""));

        for (String mode : List.of("update", "check", "compare")) {
            assertNotes(
                    List.of("[LockRecordMoved] shop.Order"),
                    clean("-Werror", "-Awirecord.lock.mode=" + mode).with(events),
                    audit);
        }
    }

    @Test
    void aNullThatMeetsAConstructorGetsANote() throws IOException {
        String copies = "public Order { labels = List.copyOf(labels); }";
        assertCompiles(clean(), order("String id", ""));

        assertNotes(
                List.of("[LockNullNew] labels"),
                clean(COMPARE, "-Werror"),
                order("String id, @KafkaField(tag = 0) List<String> labels", copies));
        assertCompiles(
                clean(COMPARE),
                order("String id, @KafkaField(tag = 0, nullable = \"none\") List<String> labels", copies));
        assertCompiles(
                clean(COMPARE),
                order("String id, @KafkaField(tag = 0) List<String> labels", "Order() { this(null, null, null); }"));
        assertNotes(
                List.of("[LockNullRetired] Retired.id"),
                clean(COMPARE),
                order(
                        "@KafkaField(tag = 0) int count",
                        "public Order {} @KafkaRetired record Retired(" + CONFIRMED
                                + "@KafkaField(after = \"\") String id) {}"));
    }

    @Test
    void aNewFieldInAnotherPositionIsNotARename() throws IOException {
        assertCompiles(clean(), order("String id, String email, int age", ""));

        String log = clean().compile(order("String id, int age, String nickname", ""));

        assertTrue(
                log.contains("Retired(@KafkaField(after = \"id\") String email)")
                        && log.contains("`@KafkaField(tag = 966244) String nickname`"),
                log);
        assertFalse(log.contains("[LockFieldMoved]"), log);
        assertRejected(
                "[LockFieldName] mail has the place of email", clean(), order("String id, String mail, int age", ""));
    }

    @Test
    void aRetiredNameCanBeReusedAlthoughAnotherRetiredFieldFollowsIt() throws IOException {
        String retired =
                "@KafkaRetired record Retired(@KafkaField(after = \"id\") int code, @KafkaField(after = \"code\") String note) {}";
        assertCompiles(clean(), order("String id, int last", retired));
        String released = lockText();

        String log = clean("-Werror")
                .compile(order(
                        "String id, int last, @SuppressWarnings(\"wirecord\") @KafkaField(tag = 0, name = \"CodeText\") String code",
                        retired));

        assertEquals("", log);
        assertEquals(released, lockText().replaceFirst(" {2}CodeText .*\n", ""));
    }

    @Test
    void aTagOfADraftGetsANoteOnceWhenEarlierVersionsGainIt() throws IOException {
        String draft =
                "@KafkaEvent(byName = false, versions = \"1-2\", latestVersionUnstable = true) public record Order(Line line) { public record Line(%s int tip, TaggedFields unknown) {} }";
        assertCompiles(clean(), source("shop.Order", draft.formatted("@KafkaField(tag = 0, versions = \"2+\")")));
        JavaFileObject widened = source("shop.Order", draft.formatted("@KafkaField(tag = 0)"));

        assertNotes(List.of("[LockDraftTag] Tip has tag 0 in versions 1"), clean(), widened);
        assertCompiles(clean(), widened);
    }
}
