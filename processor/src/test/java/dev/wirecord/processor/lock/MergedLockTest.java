package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests two branches that each add version 1, with fields that are too far apart for a conflict of their own. */
@Tag("slow")
class MergedLockTest extends OrderFixture {

    private static final String DISCOUNT = "@(versions = '1+') int discount, ";
    private static final String WEIGHT = ", @(versions = '1+') int weight";
    private static final String BASE = "int id, byte size, byte sku";
    private static final JavaFileObject MERGED = request("0-1", DISCOUNT + BASE + WEIGHT);

    private String released;
    private String other;

    private static JavaFileObject request(String versions, String components) {
        return withAnnotation(
                "@KafkaMessage(type = MessageType.REQUEST, apiKey = 7, name = 'OrderRequest', flexible = 'none', versions = '"
                        + versions + "')",
                components,
                "");
    }

    @BeforeEach
    void buildBothBranches() throws IOException {
        released = branch(request("0-1", DISCOUNT + BASE));
        other = branch(request("0-1", BASE + WEIGHT));
    }

    private String branch(JavaFileObject edited) throws IOException {
        Files.deleteIfExists(lock());
        assertCompiles(clean("-proc:only"), request("0", BASE));
        assertCompiles(clean("-proc:only"), edited);
        return Files.readString(lock());
    }

    private static String hash(String lock) {
        return lock.lines()
                .filter(line -> line.startsWith("  hash "))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void eachEditGivesAnotherHashLine() throws IOException {
        assertNotEquals(hash(released), hash(other));
        assertNotEquals(hash(branch(request("0", BASE))), hash(branch(request("0-1", BASE))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"update", "check"})
    void keepingOneHashAndBothFieldsIsAnError(String mode) throws IOException {
        Files.writeString(lock(), released + "  Weight int32 1+\n");

        assertRejected("[LockMerged] The fields of shop.Order", clean("-Awirecord.lock.mode=" + mode), MERGED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void adviceForAConflictChecksTheOtherBranchAgainstTheReleasedOne(String lineEnd) throws IOException {
        String conflict = "<<<<<<< HEAD\n" + hash(released) + "\n=======\n" + hash(other) + "\n>>>>>>> weights";
        Files.writeString(lock(), released.replace(hash(released), conflict).replace("\n", lineEnd));
        assertRejected("[LockConflict] Line 5 of wire.lock is a merge conflict marker", clean(), MERGED);

        Files.writeString(lock(), released);
        assertRejected("[LockFieldNew] weight is new, but released programs use version 1 without it", clean(), MERGED);

        JavaFileObject fixed = request("0-2", DISCOUNT + BASE + WEIGHT.replace("1+", "2+"));
        assertEquals(
                "Order[discount=50, id=7, size=1, sku=2, weight=0]",
                read(release(fixed), "0001 00000032 00000007 01 02").toString());
    }

    @Test
    void deletingTheHashLineAcceptsAManualEditAndUpdateModeRestoresIt() throws IOException {
        Files.writeString(lock(), released.replace(hash(released) + "\n", "") + "  Weight int32 1+\n");

        release(MERGED);

        assertEquals(Files.readString(lock()), branch(MERGED));
    }
}
