package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.message;
import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A locked layout follows its API key from one record to another. */
@Tag("slow")
class MovedKeyTest extends LockFixture {

    private static final JavaFileObject PLAIN = source("shop.PayRequest", "record PayRequest(int cents) {}");

    private static JavaFileObject keyed(String name, String type, int key, String components) {
        return declare(name, type + ", versions = \"0\", apiKey = " + key, components);
    }

    private static List<String> renamed(String before, String after) {
        return List.of("[LockRenamed] Message " + before + " is now " + after);
    }

    @ParameterizedTest
    @ValueSource(strings = {"REQUEST", "RESPONSE", "METADATA", "COORDINATOR_KEY", "COORDINATOR_VALUE"})
    void movedKeyKeepsItsLayout(String type) throws IOException {
        Workspace incremental = clean();
        assertCompiles(incremental, keyed("shop.PayRequest", type, 7, "int cents"));
        String before = lockText();
        JavaFileObject changed = keyed("shop.WireRequest", type, 7, "long cents");
        assertRejected("[LockFieldChanged]", clean(), PLAIN, changed);
        assertRejected("[LockFieldChanged]", clean(), changed);
        assertRejected("[LockFieldChanged]", incremental, changed);
        boolean isRequest = type.equals("REQUEST");
        String attributes = isRequest ? type + ", name = \"PayRequest\"" : type;
        assertNotes(
                renamed("shop.PayRequest", "shop.WireRequest"),
                clean(),
                PLAIN,
                keyed("shop.WireRequest", attributes, 7, "int cents"));
        assertEquals(
                before.replace("PayRequest", "WireRequest")
                        .replace("flexible none", isRequest ? "flexible none, name PayRequest" : "flexible none"),
                lockText());
    }

    @Test
    void requestMovesToAnotherPackageIncrementally() throws IOException {
        Workspace workspace = clean();
        assertCompiles(workspace, keyed("shop.PayRequest", "REQUEST", 7, "int cents"));
        assertNotes(
                renamed("shop.PayRequest", "bank.PayRequest"),
                workspace,
                keyed("bank.PayRequest", "REQUEST", 7, "int cents"));
        assertEquals(List.of("bank.PayRequest: request 7, versions 0, flexible none"), blocks());
    }

    @Test
    void logRecordKeysAreScopedByPackage() throws IOException {
        Workspace workspace = clean();
        assertCompiles(workspace, keyed("shop.audit.Entry", "METADATA", 7, "int id"));
        assertCompiles(workspace, keyed("shop.Entry", "METADATA", 7, "long id"));
        assertEquals(2, blocks().size());
    }

    @Test
    void nestedLogRecordSharesTheScopeOfItsPackage() throws IOException {
        Files.writeString(lock(), "shop.Log.Entry: metadata 7, versions 0, flexible none\n  Id int32 0+\n");
        assertNotes(renamed("shop.Log.Entry", "shop.Entry"), clean(), keyed("shop.Entry", "METADATA", 7, "int id"));
        assertEquals(List.of("shop.Entry: metadata 7, versions 0, flexible none"), blocks());
    }

    @Test
    void swappedKeysAreRejected() throws IOException {
        assertCompiles(
                clean(),
                keyed("shop.PayRequest", "REQUEST", 7, "int id"),
                keyed("shop.RefundRequest", "REQUEST", 8, "int id"));
        assertRejected(
                "[LockMessageChanged]",
                clean(),
                keyed("shop.PayRequest", "REQUEST", 8, "int id"),
                keyed("shop.RefundRequest", "REQUEST", 7, "int id"));
    }

    @Test
    void removedAnnotationIsRejected() throws IOException {
        Workspace incremental = clean();
        assertCompiles(incremental, message("shop.PayRequest", "int cents"));
        assertRejected("[LockMessageGone]", clean(), PLAIN, message("shop.Other", "int cents"));
        assertRejected("[LockMessageGone]", clean(), PLAIN);
        assertCompiles(incremental, source("shop.Util", "class Util {}"));
        assertRejected("[LockMessageGone]", incremental, PLAIN);
    }

    @Test
    void plainRecordInALibraryDoesNotDisableTheLock() throws IOException {
        Workspace library = clean();
        assertCompiles(library, PLAIN);
        assertCompiles(clean(), keyed("shop.PayRequest", "REQUEST", 7, "int cents"));
        assertRejected(
                "[LockFieldChanged]", clean().with(library), keyed("shop.WireRequest", "REQUEST", 7, "long cents"));
    }
}
