package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.message;
import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;

/** Under the CI script, only a compilation that has checked the whole lock against its base writes a receipt. */
class ReceiptTest extends LockFixture {

    private static final JavaFileObject ORDER = message("shop.Order", "int id");
    private static final JavaFileObject REFUND = message("shop.Refund", "int id");
    private static final JavaFileObject UTIL = source("shop.Util", "class Util {}");

    private Path base() {
        return folder.resolve("base");
    }

    private Path receipt() {
        return folder.resolve("base.checked");
    }

    private Workspace ci() throws IOException {
        return inCi(base());
    }

    private void release(JavaFileObject... sources) throws IOException {
        assertCompiles(clean(), sources);
        Files.copy(lock(), base());
    }

    @Test
    void writesAReceiptOnlyAfterAPassedCheck() throws IOException {
        release(ORDER);

        assertRejected("[LockFieldChanged]", ci(), message("shop.Order", "long id"));
        assertRejected("[LockOutOfDate]", ci(), ORDER, REFUND);
        assertRejected("[LockMessageGone]", ci(), UTIL);
        assertCompiles(clean("-Awirecord.lock.mode=check"), ORDER);
        assertFalse(Files.exists(receipt()));

        assertCompiles(ci(), ORDER);
        assertTrue(Files.exists(receipt()));
    }

    @Test
    void aBuildAfterAKilledScriptNamesTheFilesToDelete() throws IOException {
        assertCompiles(clean(), ORDER);
        Path base = Files.copy(lock(), folder.resolve("wire.lock.base"));

        assertNotes(List.of("[LockBaseFound] This build compares the wire lock with " + base), clean(), ORDER);
        assertRejected("is no longer running, first delete " + base + " and the other files", clean(), ORDER, REFUND);

        Files.delete(base);
        assertCompiles(clean(), ORDER, REFUND);
        assertEquals(2, blocks().size());
    }

    @Test
    void rejectsADroppedVersionAndNamesTheOverride() throws IOException {
        release(declare("shop.Order", "DATA, versions = \"0-1\"", ""));
        Files.delete(lock());
        JavaFileObject reverted = declare("shop.Order", "DATA, versions = \"0\"", "");
        assertCompiles(clean(), reverted);

        assertRejected("error: [LockBaseUnlocked] shop.Order has versions 0-1", ci(), reverted);
        assertRejected("add a new line to wire.overrides: `shop.Order: <reason>`.", ci(), reverted);
        assertFalse(Files.exists(receipt()));
    }

    @Test
    void comparesALockWithoutBlocks() throws IOException {
        release(ORDER);
        Files.writeString(lock(), "");
        assertRejected("error: [LockBaseUnlocked] shop.Order", ci(), UTIL);
        assertRejected("but the wire lock now has none.", ci(), REFUND);
        assertFalse(Files.exists(receipt()));

        Files.writeString(base(), "");
        assertCompiles(ci(), UTIL);
        assertTrue(Files.exists(receipt()));
    }

    @Test
    void testSourcesNeitherCompareNorWriteAReceipt() throws IOException {
        release(ORDER);
        Files.delete(lock());
        Workspace main = clean();
        assertCompiles(main, message("store.Order", "int id"));
        Workspace tests = new Workspace(Files.createDirectory(folder.resolve("test-classes")))
                .with(main)
                .withOption("-Awirecord.lock=" + lock())
                .withBase(lock(), base());

        assertCompiles(tests, UTIL);
        assertCompiles(ci().with(main), UTIL);
        assertCompiles(tests, REFUND);
        Files.writeString(lock(), "");
        Files.writeString(base(), "");
        assertCompiles(tests, UTIL);

        assertFalse(Files.exists(receipt()));
    }

    @Test
    void writesNoReceiptIfALockedRecordHasMovedToADependency() throws IOException {
        release(ORDER, REFUND);
        Workspace dependency = new Workspace(Files.createDirectory(folder.resolve("dependency")));
        assertCompiles(dependency, message("shop.Order", "long id"));

        assertNotes(List.of("[LockRecordMoved]"), ci().with(dependency), REFUND);
        assertFalse(Files.exists(receipt()));
    }

    @Test
    void reportsAReceiptThatCannotBeWritten() throws IOException {
        release(ORDER);
        Files.createDirectory(receipt());

        assertRejected("wire.lock.base.checked cannot be written", ci(), ORDER);
    }
}
