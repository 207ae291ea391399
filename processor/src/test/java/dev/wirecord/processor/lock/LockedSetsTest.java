package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.support.Page;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elements of a set must stay distinct for released readers. */
@Tag("slow")
class LockedSetsTest extends OrderFixture {

    private static final String CONDITION = "no Set has two elements that differ only in it";

    @ParameterizedTest
    @ValueSource(strings = {"tag = 0", "versions = \"1+\", ignorable = true"})
    void aFieldThatReleasedReadersMissIsRejectedAtAnyDepth(String attributes) throws IOException {
        release(order("0", "Set<R> r", "record R(P p) {} record P(int a) {}"));
        String field = ", @(" + attributes + ") int b";
        String nested = "record R(P p) {} record P(int a" + field + ") {}";
        assertRejected(
                "[LockSetElement]",
                clean(),
                order("0-1", "Set<R> r", "record R(P p" + field + ") {} record P(int a) {}"));
        assertRejected("[LockSetElement]", clean(), order("0-1", "Set<R> r", nested));
        assertRejected("[LockSetElement]", clean(), order("0-1", "List<R> r", nested));
    }

    @Test
    void anIgnorableFieldOfAnUnchangedDraftIsRejectedOnlyWhenTheDraftIsReleased() throws IOException {
        String element = "record R(int a, @(versions = '1+', ignorable = true) int b) {}";
        edit(order("0-1", /* isDraft= */ true, "Set<R> r", element));
        edit(order("0-1", /* isDraft= */ true, "Set<R> r", element));

        assertRejected("[LockSetElement]", clean(), order("0-1", "Set<R> r", element));
        assertRejected("[LockSetElement]", clean(), order("0-2", /* isDraft= */ true, "Set<R> r", element));
    }

    @Test
    void aFieldOfANewVersionIsAccepted() throws IOException {
        release(order("0", "Set<R> r", "record R(int a, @(tag = 0) int b) {}"));
        assertLockContains("  R []struct 0+ set\n");
        release(
                order(
                        "0-1",
                        "Set<R> r",
                        "record R(int a, @(tag = 0) int b, @(versions = \"1+\") int c, @(versions = \"1+\", tag = 1) int d) {}"),
                VERSION_NEW);
    }

    @Test
    void aFallbackConstantDoesNotPermitNewCodes() throws IOException {
        release(order("0", "Set<R> r", "record R(S s) {} enum S { #0 A, @KafkaUnknown U }"));
        assertRejected(
                "two elements of a Set equal",
                clean(),
                order("0", "Set<R> r", "record R(S s) {} enum S { #0 A, #1 B, @KafkaUnknown U }"));
    }

    @Test
    void retiringAndRestoringATagInTheElementsGetANote() throws IOException {
        release(order("0", "Set<R> r", "record R(int a, @(tag = 0) int b) {}"));
        release(
                order("0", "Set<R> r", "record R(int a) { @KafkaRetired record Retired(@(tag = 0) int b) {} }"),
                "[LockBytesChange] Retired.b is retired in the elements of a Set");
        release(
                order("0", "Set<R> r", "record R(int a, @(tag = 0) int b) {}"),
                "[LockTagRestored] b",
                "[LockBytesChange] b is restored in the elements of a Set");
    }

    @Test
    void theAdviceToRetireATagInTheElementsNamesTheSetsThatBecomeUnreadable() throws IOException {
        edit(order("0", "Set<R> r", "record R(byte a, @(tag = 0) byte b) {}"));

        String error = clean().compile(order("0", "Set<R> r", "record R(byte a) {}"));

        assertTrue(error.contains(CONDITION), error);
        String retired = Page.matches("`(@KafkaRetired .+?)`", error).get(0);
        MessageCodec<Object> codec =
                release(order("0", "Set<R> r", "record R(byte a) { " + retired + " }"), "[LockBytesChange]");
        assertEquals(
                "Order[r=[R[a=1], R[a=2]]]",
                read(codec, "0000 03 01 01000105 02 01000106 00").toString());
        assertThrows(KafkaCodecException.class, () -> read(codec, "0000 03 01 01000105 01 01000106 00"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", @(versions = '0') byte b"})
    void theAdviceToEndAFieldInTheElementsNamesTheSameCondition(String edited) throws IOException {
        MessageCodec<Object> old = release(order("0-1", "Set<R> r", "record R(byte a, byte b) {}"));

        String error = clean().compile(order("0-1", "Set<R> r", "record R(byte a" + edited + ") {}"));

        assertTrue(error.contains(CONDITION), error);
        String ended = Page.matches("`(@KafkaField.+?)`", error).get(0);
        MessageCodec<Object> codec =
                release(order("0-2", "Set<R> r", "record R(byte a, " + ended + ") {}"), VERSION_NEW);
        String stored = "0001 03 010500 010600 00";
        Object value = read(codec, stored);
        assertEquals(read(old, stored).toString(), value.toString());
        assertThrows(KafkaCodecException.class, () -> codec.decodeWithVersion(codec.encodeWithVersion(value, 2)));
    }

    @Test
    void theAdviceForTheElementsOfAListHasNoSuchCondition() throws IOException {
        edit(order("0", "List<R> r", "record R(byte a, @(tag = 0) byte b) {}"));

        String error = clean().compile(order("0", "List<R> r", "record R(byte a) {}"));

        assertTrue(error.contains("@KafkaRetired"), error);
        assertFalse(error.contains(CONDITION), error);
    }
}
