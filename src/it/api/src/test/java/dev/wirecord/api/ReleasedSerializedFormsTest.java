package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.record.Records;
import dev.wirecord.type.BooleanList;
import dev.wirecord.type.Float64List;
import dev.wirecord.type.Int16List;
import dev.wirecord.type.Int32List;
import dev.wirecord.type.Int64List;
import dev.wirecord.type.Int8List;
import dev.wirecord.type.ObjectList;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Reads the released Java-serialized forms of the runtime's own types. */
class ReleasedSerializedFormsTest {

    private static final SerializedObjects OBJECTS = new SerializedObjects(
            Compilation.RELEASED.resolve("ranges"), ReleasedSerializedFormsTest.class.getClassLoader());

    @Test
    void openEnumsKeepTheirConstantCodeOrName() throws Exception {
        // All fields of unknown(0) have their defaults, as in an instance that was never initialized.
        assertEquals(
                List.of(
                        OpenEnum.of(DayOfWeek.FRIDAY),
                        OpenEnum.<DayOfWeek>unknown(0),
                        OpenEnum.<DayOfWeek>unknown(-7),
                        OpenEnum.<DayOfWeek>unknown("HOLIDAY")),
                OBJECTS.read("open-enums", List.class));
    }

    @Test
    void listsKeepTheirTypesAndElements() throws Exception {
        List<?> lists = OBJECTS.read("lists", List.class);

        assertEquals(List.of(true, false), assertInstanceOf(BooleanList.class, lists.get(0)));
        assertEquals(List.of((byte) -1, (byte) 2), assertInstanceOf(Int8List.class, lists.get(1)));
        assertEquals(List.of((short) -1, (short) 300), assertInstanceOf(Int16List.class, lists.get(2)));
        assertEquals(List.of(-1, 70_000), assertInstanceOf(Int32List.class, lists.get(3)));
        assertEquals(List.of(1, 2, 3, 4, 5, 6), assertInstanceOf(Int32List.class, lists.get(4)));
        assertEquals(List.of(-1L, Long.MAX_VALUE), assertInstanceOf(Int64List.class, lists.get(5)));
        assertEquals(List.of(-0.0, Double.NaN), assertInstanceOf(Float64List.class, lists.get(6)));
        assertEquals(List.of("c", "a", "b"), assertInstanceOf(ObjectList.class, lists.get(7)));
    }

    @Test
    void taggedFieldsKeepTheirBytesAndVersion() throws Exception {
        TaggedField field = TaggedField.of(7, (byte) 42);
        List<?> values = OBJECTS.read("tagged-fields", List.class);

        assertEquals(List.of(field, TaggedFields.EMPTY, TaggedFields.of(field)), values);
        TaggedFields readInVersionOne = (TaggedFields) values.get(2);
        assertFalse(readInVersionOne.existIn(0));
        assertTrue(readInVersionOne.existIn(1));
    }

    @Test
    void recordsKeepTheirContentAndDecompressionLimits() throws Exception {
        // The same gzip batch, with the default limits and with a limit of 100 bytes.
        List<?> values = OBJECTS.read("records", List.class);

        assertEquals(
                ByteBuffer.allocate(1000), firstRecord((Records) values.get(0)).value());
        var error = assertThrows(KafkaCodecException.class, () -> firstRecord((Records) values.get(1)));
        assertTrue(String.valueOf(error.getMessage()).matches(".*\\b100\\b.*"), error.getMessage());
    }

    @Test
    void exceptionsKeepTheirDetails() throws Exception {
        List<?> errors = OBJECTS.read("exceptions", List.class);

        assertEquals(Optional.of("hint"), ((InvalidValueException) errors.get(0)).fieldPath());
        assertEquals(Optional.of("lane"), ((UnsupportedVersionException) errors.get(1)).fieldPath());
        assertEquals(Optional.of("scanner"), ((MalformedMessageException) errors.get(2)).fieldPath());
        assertEquals(MalformedMessageException.Kind.OTHER, ((MalformedMessageException) errors.get(2)).kind());
        assertEquals(Optional.empty(), ((UnsupportedVersionException) errors.get(1)).retirementReason());
    }

    private static dev.wirecord.record.Record firstRecord(Records records) {
        return records.iterator().next().iterator().next();
    }
}
