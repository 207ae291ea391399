package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A draft version can change until it is stable, with a note for the programs that were built with it. */
@Tag("slow")
class DraftVersionTest extends LockFixture {

    private static final String STABLE = ", versions = \"0-1\"";
    private static final String DRAFT = STABLE + ", latestVersionUnstable = true";

    private static final List<String> CHANGED = List.of("[LockDraftChanged] Draft version 1 of");

    private static String fields(String feeType) {
        return "int id, @KafkaField(versions = \"1+\", ignorable = true) " + feeType + " fee";
    }

    private static JavaFileObject request(String attributes) {
        return declare("shop.PayRequest", "REQUEST, apiKey = 7" + attributes, "int id");
    }

    private static JavaFileObject response(String feeType) {
        return declare("shop.PayResponse", "RESPONSE, apiKey = 7" + STABLE, fields(feeType));
    }

    @Test
    void responseFollowsItsRequestWhicheverIsRecompiled() throws IOException {
        Workspace workspace = clean();
        assertCompiles(workspace, request(DRAFT), response("byte"));
        assertNotes(CHANGED, workspace, response("short"));
        assertCompiles(workspace, request(DRAFT));
        assertNotes(CHANGED, workspace, response("int"));
        assertCompiles(workspace, request(STABLE));
        assertRejected("[LockFieldChanged]", clean(), request(STABLE), response("long"));
        String incremental = Files.readString(lock());
        Files.delete(lock());
        assertCompiles(clean(), request(STABLE), response("int"));
        assertEquals(Files.readString(lock()), incremental);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PayRequest  | REQUEST, apiKey = 7  | 0-1 | exclude its version on every server with `KafkaServerBuilder.versions`
            PayResponse | RESPONSE, apiKey = 7 | 0-1 | negotiate a draft use it for all calls
            PayRequest  | REQUEST, apiKey = 7  | 1   | upgrade clients and servers together
            Payment     | DATA                 | 0-1 | discard the values that were stored in it
            """)
    void adviceDependsOnWhetherPeersNegotiateTheDraft(String name, String type, String versions, String advice)
            throws IOException {
        String attributes = type + ", versions = \"" + versions + "\", latestVersionUnstable = true";
        assertCompiles(clean(), declare("shop." + name, attributes, fields("int")));

        String log = clean().compile(declare("shop." + name, attributes, fields("long")));

        assertTrue(log.contains("[LockDraftChanged]") && log.contains(advice), log);
    }

    @Test
    void responseMayGetTheDraftVersionFirst() throws IOException {
        Workspace workspace = clean();
        assertCompiles(workspace, request(", versions = \"0\""));
        assertCompiles(workspace, response("int"));
        assertCompiles(workspace, request(DRAFT));
        assertNotes(CHANGED, workspace, response("long"));
    }

    @Test
    void lockedResponseVersionStaysLocked() throws IOException {
        assertCompiles(clean(), response("int"));
        assertCompiles(clean(), request(DRAFT), response("int"));
        assertRejected("[LockFieldChanged]", clean(), request(DRAFT), response("long"));
        Files.writeString(lock(), Files.readString(lock()).replace("versions 0-1", "versions 0"));
        assertCompiles(clean(), request(DRAFT), response("long"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"long due", "int fee", "long fee, @KafkaField(versions = \"1+\") int more"})
    void changedDraftGetsOneNote(String changed) throws IOException {
        String type = "DATA";
        assertCompiles(clean(), declare("shop.Order", type + DRAFT, fields("long")));
        JavaFileObject next = declare("shop.Order", type + DRAFT, "int id, @KafkaField(versions = \"1+\") " + changed);

        assertNotes(CHANGED, clean("-Awirecord.lock.mode=check"), next);
        assertNotes(CHANGED, clean(), next);
        assertCompiles(clean(), next);
    }

    @Test
    void withdrawnDraftIsRememberedUntilItsVersionIsReleased() throws IOException {
        assertCompiles(clean(), declare("shop.PayRequest", "REQUEST, apiKey = 7" + DRAFT, fields("int")));
        assertCompiles(clean(), request(", versions = \"0\""));

        assertNotes(CHANGED, clean(), request(STABLE));
        assertFalse(lockText().contains("draft"), lockText());
    }

    @Test
    void editOfTheLockedVersionsGetsNoSecondNote() throws IOException {
        String type = "HEADER, flexible = \"0+\"" + DRAFT;
        assertCompiles(clean(), declare("shop.Order", type, fields("int")));

        assertCompiles(clean(), declare("shop.Order", type, fields("int") + ", @KafkaField(tag = 0) int tip"));
        assertNotes(
                List.of("[LockMeaning]"),
                clean(),
                declare(
                        "shop.Order",
                        type,
                        fields("int") + ", @KafkaField(tag = 0, absent = \"0\") java.util.OptionalInt tip"));
    }

    @Test
    void newTagWithAnotherLayoutInTheDraftGetsANote() throws IOException {
        String type = "HEADER, flexible = \"0+\"" + DRAFT;
        String rest = "dev.wirecord.type.TaggedFields rest";
        JavaFileObject tipped = declare("shop.Order", type, "@KafkaField(tag = 0) Money tip, " + rest);
        String money = "public record Money(int dollars, @KafkaField(versions = \"%s\") int cents) {}";
        assertCompiles(clean(), declare("shop.Order", type, rest));
        String lock = Files.readString(lock());

        assertCompiles(clean(), tipped, source("shop.Money", money.formatted("0+")));
        Files.writeString(lock(), lock);
        assertNotes(CHANGED, clean(), tipped, source("shop.Money", money.formatted("1+")));
        assertCompiles(clean(), tipped, source("shop.Money", money.formatted("1+")));
    }

    @Test
    void draftFollowsItsApiKeyAndIsDeletedWithItsRecord() throws IOException {
        String attributes = "REQUEST, apiKey = 7, versions = \"1\", latestVersionUnstable = true";
        assertCompiles(clean(), declare("shop.PayRequest", attributes, "int id"));

        assertNotes(CHANGED, clean(), declare("shop.WireRequest", attributes, "long id"));
        assertCompiles(clean(), declare("shop.Order", "DATA, versions = \"0\"", ""));
        assertFalse(lockText().contains("draft"), lockText());
    }

    @Test
    void onlyRequestsExportTheFlag() throws IOException {
        Workspace workspace = clean();
        assertCompiles(workspace, request(DRAFT), declare("shop.Order", "DATA" + DRAFT, "int id"));
        CodecRegistry registry = CodecRegistry.load(workspace.classLoader());
        assertTrue(SchemaPrinter.print(registry.codec("PayRequest").schema()).contains("latestVersionUnstable"));
        assertFalse(SchemaPrinter.print(registry.codec("Order").schema()).contains("latestVersionUnstable"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DATA",
                "HEADER",
                "METADATA, apiKey = 7",
                "COORDINATOR_KEY, apiKey = 7",
                "COORDINATOR_VALUE, apiKey = 7",
                "RESPONSE, apiKey = 7"
            })
    void everyMessageTypeCanHaveADraft(String type) throws IOException {
        assertCompiles(clean(), declare("shop.Order", type + DRAFT, fields("int")));
        boolean isStored = !type.equals("HEADER") && !type.startsWith("RESPONSE");
        List<String> notes = isStored ? List.of(CHANGED.get(0), VERSION_NEW) : CHANGED;
        assertNotes(notes, clean(), declare("shop.Order", type + STABLE, fields("long")));
        assertRejected("[LockFieldChanged]", clean(), declare("shop.Order", type + DRAFT, fields("int")));
    }

    @Test
    void aNoteAboutALockedFieldIsNotRepeatedAsAChangeOfTheDraft() throws IOException {
        assertCompiles(clean(), OrderFixture.order("0-1", true, "long at", ""));

        // The note advises a field in the next version, which is another one after the draft.
        assertNotes(List.of(MEANING), clean(), OrderFixture.order("0-1", true, "@(absent = '0') OptionalLong at", ""));
    }
}
