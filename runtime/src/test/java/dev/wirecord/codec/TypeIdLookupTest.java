package dev.wirecord.codec;

import static dev.wirecord.schema.MessageType.COORDINATOR_KEY;
import static dev.wirecord.schema.MessageType.COORDINATOR_VALUE;
import static dev.wirecord.schema.MessageType.DATA;
import static dev.wirecord.schema.MessageType.METADATA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.error.DuplicateCodecException;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.schema.MessageType;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Looks up stored records. Classes of the JDK stand in for the records of other packages. */
class TypeIdLookupTest {

    private final MessageCodec<?> key = stub(Map.class, "Key", COORDINATOR_KEY, 1);
    private final MessageCodec<?> nestedValue = stub(Map.Entry.class, "Value", COORDINATOR_VALUE, 1);
    private final MessageCodec<?> keyInSubpackage = stub(Future.class, "Key", COORDINATOR_KEY, 1);
    private final CodecRegistry registry =
            CodecRegistry.of(key, nestedValue, keyInSubpackage, StubCodec.data(String.class, "Text"));

    private static <T> MessageCodec<T> stub(Class<T> record, String name, MessageType type, int typeId) {
        return new StubCodec<>(record, name, type, typeId, "0");
    }

    private static void assertFails(Class<? extends Exception> type, String text, Executable lookup) {
        assertEquals(text, assertThrows(type, lookup).getMessage());
    }

    @Test
    void typeAndExactPackageSelectTheRecord() {
        assertSame(key, registry.codec(COORDINATOR_KEY, 1, "java.util"));
        assertSame(nestedValue, registry.codec(COORDINATOR_VALUE, 1, "java.util"));
        assertSame(keyInSubpackage, registry.codec(COORDINATOR_KEY, 1, "java.util.concurrent"));
    }

    @Test
    void unknownTypeIdIsAnUnknownApi() {
        assertFails(
                UnknownApiException.class,
                "no COORDINATOR_KEY record in the package \"java.util\" has the record type number 2",
                () -> registry.codec(COORDINATOR_KEY, 2, "java.util"));
    }

    @Test
    void wrongPackageOrTypeIsNotAnUnknownTypeId() {
        assertFails(
                IllegalArgumentException.class,
                "the registry has no COORDINATOR_KEY records in the package \"java\", but only in"
                        + " [java.util, java.util.concurrent]",
                () -> registry.codec(COORDINATOR_KEY, 1, "java"));
        assertFails(
                IllegalArgumentException.class,
                "the registry has no METADATA records in the package \"java.util\" or in any other."
                        + " Check that their jar is a dependency, such as wirecord-catalog for Kafka's",
                () -> registry.codec(METADATA, 1, "java.util"));
        assertFails(
                IllegalArgumentException.class,
                "a message of the type DATA has no record type number; look up its codec by its record or name",
                () -> registry.codec(DATA, -1, "java.lang"));
    }

    @Test
    void withDoesNotReplaceAStoredRecordByItsTypeId() {
        CodecRegistry both = registry.with(stub(Set.class, "OtherKey", COORDINATOR_KEY, 1));

        assertFails(
                DuplicateCodecException.class,
                "more than one COORDINATOR_KEY record in the package \"java.util\" has the record type number 1:"
                        + " [java.util.Map, java.util.Set]. Give the records of each log their own package",
                () -> both.codec(COORDINATOR_KEY, 1, "java.util"));
        assertSame(nestedValue, both.codec(COORDINATOR_VALUE, 1, "java.util"));
    }

    @Test
    void entryAdvisesTheLookupThatWorksForTheType() {
        String start = "only requests and responses can be looked up by API key, but the type was ";
        assertFails(
                UnknownApiException.class,
                start + "coordinator-value. Look up a stored record with codec(type, typeId, packageName);"
                        + " record type number 1 is used by java.util.Map$Entry",
                () -> registry.entry(COORDINATOR_VALUE, 1));
        assertFails(
                UnknownApiException.class,
                start + "data. Look up the codec by its record or name",
                () -> registry.entry(DATA, -1));
    }

    @Test
    void recordNameOfEachEntryFindsItsCodec() {
        assertThrows(UnknownApiException.class, () -> registry.codec("Key"));
        assertEquals(4, registry.entries().size());
        for (CodecEntry entry : registry.entries()) {
            assertEquals(
                    entry.recordName(),
                    registry.codec(entry.recordName()).recordType().getName());
        }
    }
}
