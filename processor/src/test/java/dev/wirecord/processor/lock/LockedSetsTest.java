package dev.wirecord.processor.lock;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elements of a set must stay distinct for released readers. */
class LockedSetsTest extends OrderFixture {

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
}
