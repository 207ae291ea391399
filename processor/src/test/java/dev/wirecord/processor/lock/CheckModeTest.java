package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.message;
import static dev.wirecord.processor.fixture.Sources.source;

import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Check mode fails where update mode would write. */
class CheckModeTest extends LockFixture {

    private static final String CHECK = "-Awirecord.lock.mode=check";
    private static final JavaFileObject ORDER = message("shop.Order", "int id");
    private static final JavaFileObject UTIL = source("shop.Util", "class Util {}");

    @Test
    void passesOnlyWithAnUpToDateLock() throws IOException {
        assertRejected("wire.lock does not exist", clean(CHECK), ORDER);
        assertCompiles(clean("-Awirecord.lock.mode=update"), ORDER);
        Files.writeString(lock(), Files.readString(lock()).replace("\n", "\r\n") + "# reviewed");
        assertCompiles(clean(CHECK), ORDER);
        assertRejected("is out of date for shop.Refund.", clean(CHECK), ORDER, message("shop.Refund", "int id"));
        assertRejected(
                "is out of date for shop.Order.",
                clean(CHECK),
                message("shop.Order", "int id, dev.wirecord.type.TaggedFields unknown"));
        assertRejected("[LockFieldChanged]", clean(CHECK), message("shop.Order", "long id"));
        assertRejected("[LockMessageGone]", clean(CHECK), UTIL);
    }

    @Test
    void testSourcesMayShareTheOptions() throws IOException {
        Workspace main = clean();
        assertCompiles(main, ORDER);
        Workspace tests = new Workspace(Files.createDirectory(folder.resolve("test-classes")))
                .with(main)
                .withOption("-Awirecord.lock=" + lock())
                .withOption(CHECK);
        assertCompiles(tests, UTIL);
        assertCompiles(tests, message("shop.Probe", "int id"));
    }

    @Test
    void moduleWhoseMessagesHaveMovedIsToldThatItsLockIsOff() throws IOException {
        Workspace model = clean();
        JavaFileObject refund = message("shop.Refund", "long from, long to");
        assertCompiles(model, message("shop.Order", "int id"));

        assertNotes(List.of("[LockNotApplied]"), clean().with(model), refund);
        assertNotes(
                List.of("[LockNotApplied]"), clean("-Awirecord.lock.mode=check").with(model), refund);

        Files.writeString(lock(), lockText().replaceFirst("(?s)shop.Order: .*", ""));
        assertCompiles(clean().with(model), refund);
        assertRejected("[LockFieldMoved]", clean().with(model), message("shop.Refund", "long to, long from"));
    }

    @Test
    void needsNoFileIfThereIsNothingToLock() throws IOException {
        assertCompiles(clean(CHECK), UTIL);
        assertCompiles(clean(CHECK), declare("shop.Order", "DATA, versions = \"0\", latestVersionUnstable = true", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "=", "=CHECK", "=true"})
    void rejectsInvalidModes(String value) throws IOException {
        assertRejected("[LockMode]", clean("-Awirecord.lock.mode" + value), ORDER);
        assertRejected("[LockMode]", clean("-Awirecord.lock.mode" + value), UTIL);
    }
}
