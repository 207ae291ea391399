package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A released request keeps its name, by which clients recognize its API. */
@Tag("slow")
class RequestNamesTest extends LockFixture {

    private static final String ADVICE = "Write `name = \"PayRequest\"`";
    private static final String BLOCK = ": request 1100, versions 0, flexible none";

    private static JavaFileObject request(String record, String name) {
        return declare(
                "shop." + record,
                "REQUEST, versions = \"0\", apiKey = 1100" + (name.isEmpty() ? "" : ", name = \"" + name + '"'),
                "int cents");
    }

    @Test
    void aRenamedRecordMustStateTheReleasedName() throws IOException {
        assertCompiles(clean(), request("PayRequest", ""));

        assertRejected(ADVICE, clean(), request("WireRequest", ""));
        assertRejected(ADVICE, clean(), request("PayRequest", "WireRequest"));
        assertNotes(List.of("[LockRenamed]"), clean(), request("WireRequest", "PayRequest"));

        assertEquals(List.of("shop.WireRequest" + BLOCK + ", name PayRequest"), blocks());
    }

    @Test
    void aStatedNameCannotBeRemovedOrChangedUnlessTheRecordTakesIt() throws IOException {
        assertCompiles(clean(), request("WireRequest", "PayRequest"));

        assertRejected(ADVICE, clean(), request("WireRequest", ""));
        assertRejected(ADVICE, clean(), request("WireRequest", "SendRequest"));
        assertNotes(List.of("[LockRenamed]"), clean(), request("PayRequest", ""));

        assertEquals(List.of("shop.PayRequest" + BLOCK), blocks());
    }

    @Test
    void aBlockOfAnEarlierReleaseGetsTheNameThatItsRecordMustHaveStated() throws IOException {
        assertCompiles(clean(), request("Pay", "PayRequest"));
        Files.writeString(lock(), Files.readString(lock()).replace(", name PayRequest", ""));

        assertCompiles(clean("-Awirecord.lock.mode=check"), request("Pay", "PayRequest"));
        assertCompiles(clean(), request("Pay", "PayRequest"));

        assertEquals(List.of("shop.Pay" + BLOCK + ", name PayRequest"), blocks());
    }

    @Test
    void theAdvisedEditOfTheLockAcceptsAnotherName() throws IOException {
        assertCompiles(clean(), request("PayRequest", ""));
        assertRejected(
                "append \", name WireRequest\" to the first line", clean(), request("PayRequest", "WireRequest"));

        Files.writeString(lock(), lockText().replace(BLOCK, BLOCK + ", name WireRequest"));

        assertCompiles(clean(), request("PayRequest", "WireRequest"));
    }
}
