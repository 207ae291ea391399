package dev.wirecord.processor.lock;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lock on enums that are encoded by name, and on {@code OpenEnum}. */
@Tag("slow")
class LockedNamesTest extends OrderFixture {

    @Test
    void namesCanBeReorderedButNotRenamedOrRemoved() throws IOException {
        release(order("0", "S s", "enum S { B, A }"));
        assertLockContains("  S string 0+ as enum\n    \"A\"\n    \"B\"\n");
        release(order("0", "S s", "enum S { A, B }"));
        assertRejected("Constant B of s is locked", clean(), order("0", "S s", "enum S { A, C }"));
        assertRejected("Constant B of s is locked", clean(), order("0", "S s", "enum S { A, @KafkaUnknown B }"));
        assertRejected("was changed from string", clean(), order("0", "S s", "enum S { #0 A, #1 B }"));
    }

    @Test
    void aRenamedConstantKeepsItsStoredNameWithTheAdvisedAnnotation() throws IOException {
        release(order("0", "S s", "enum S { A, B }"));
        assertRejected("write `@KafkaName(\"B\")` on it", clean(), order("0", "S s", "enum S { A, C }"));
        release(order("0", "S s", "enum S { A, @KafkaName(\"B\") C }"));
    }

    @Test
    void namesStayLockedWhileTheComponentIsAString() throws IOException {
        release(order("0", "String s", ""));
        release(order("0", "S s", "enum S { A }"), MEANING);
        release(order("0", "String s", ""), MEANING);
        assertRejected("[LockNameRemoved]", clean(), order("0", "S s", "enum S { B }"));
    }

    @Test
    void aNewNameNeedsAReleasedFallbackOrALineInTheLock() throws IOException {
        release(order("0", "S s, T t", "enum S { A } enum T { A, @KafkaUnknown U }"));
        String added = "enum S { A, B } enum T { A, B, @KafkaUnknown U }";
        assertRejected("[LockNameNew] B is new in s", clean(), order("0", "S s, T t", added));
        editLock("as enum\n", "as enum\n    \"B\"\n");
        release(order("0", "S s, T t", added), ENUM_CLOSED + " t");
    }

    @Test
    void anOpenEnumIsAFallbackEvenInKeysAndSets() throws IOException {
        String components = "OpenEnum<S> s, Map<OpenEnum<S>, Long> m, Set<R> r";
        String element = "record R(OpenEnum<T> t) {}";
        release(order("0", components, element + "enum S { A } enum T { #0 A }"));
        release(order("0", components, element + "enum S { A, B } enum T { #0 A, #1 B }"));
    }

    @Test
    void aLateOpenEnumDoesNotHelpReleasedReaders() throws IOException {
        release(order("0", "Map<S, Long> m", "enum S { A, @KafkaUnknown U }"));
        release(order("0", "Map<OpenEnum<S>, Long> m", "enum S { A }"));
        assertRejected("[LockNameNew]", clean(), order("0", "Map<OpenEnum<S>, Long> m", "enum S { A, B }"));
    }

    @Test
    void aFieldCanBeRetiredWithAFirstDefault() throws IOException {
        String type = "enum S { A, B }";
        release(order("0", "S s", type));
        assertRejected("defaultValue = \"A\") String s", clean(), order("0", "", type));
        release(order("0-1", "@(versions = \"0\", defaultValue = \"A\") S s", type), VERSION_NEW);
        assertRejected(
                "The default of s", clean(), order("0-1", "@(versions = \"0\", defaultValue = \"B\") S s", type));
    }
}
