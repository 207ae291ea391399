package dev.wirecord.processor.released;

import static dev.wirecord.processor.released.Releases.message;
import static dev.wirecord.processor.released.Releases.struct;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs of an earlier release survive changes to fields. The bytes follow from the protocol guide. */
class ReleasedFieldsTest {

    private final Releases releases;

    ReleasedFieldsTest(@TempDir Path directory) {
        releases = new Releases(directory);
    }

    @Test
    void everyReleasedConstructorGivesNewComponentsTheirDefaults() throws Exception {
        String size = struct("Size Size 2+", "Width int8 0+ 'default': '3'", struct("Unit Unit 0+", "Name string 0+"));
        releases.release(message("Gate data 0", "Id int8 0+"))
                .release(message("Gate data 0-1", "Level int16 1+ 'default': '-1'", "Id int8 0+"))
                .release(message(
                        "Gate data 0-2 'flexibleVersions': '2+'",
                        "Level int16 1+ 'default': '-1'",
                        "Id int8 0+",
                        size,
                        "Note string 2+ 'nullableVersions': '2+', 'default': 'null'",
                        "Cars []int32 2+",
                        "Key bytes 2+"));
        assertEquals("07", releases.run(0, "hex(GateCodec.INSTANCE, 0, new Gate((byte) 7))"));
        assertEquals(
                "ffff07" + "03010000" + "000101" + "00",
                releases.run(0, "hex(GateCodec.INSTANCE, 2, new Gate((byte) 7))"));
        assertEquals("000507", releases.run(1, "hex(GateCodec.INSTANCE, 1, new Gate((short) 5, (byte) 7))"));
        assertEquals(
                "2",
                releases.run(
                        "Arrays.stream(Gate.class.getConstructors()).filter(c -> c.isAnnotationPresent(Deprecated.class)).count()"));
        assertEquals(List.of(), releases.notes());
    }

    @Test
    void aRenamedFieldKeepsItsComponentAndANewFieldWithItsNameGetsASuffix() throws Exception {
        String head = "Gate data 0-1 'flexibleVersions': '0+'";
        releases.release(message(
                        head.replace("0-1", "0"), "Lag int8 0+", "Hint int8 0+ 'tag': 0, 'taggedVersions': '0+'"))
                .release(message(
                        head, "LagLegacy int8 0", "Lag int8 1+", "Advice int8 0+ 'tag': 0, 'taggedVersions': '0+'"));
        assertEquals(
                "0701000109",
                releases.run(0, "hex(GateCodec.INSTANCE, 0, new GateBuilder().lag((byte) 7).hint((byte) 9).build())"));
        assertEquals("0800", releases.run("hex(GateCodec.INSTANCE, 1, new GateBuilder().lagV1((byte) 8).build())"));
        assertEquals(
                "[LagLegacy, Lag, Advice]",
                releases.run("GateCodec.INSTANCE.schema().body().fields().stream().map(f -> f.name()).toList()"));

        releases.release(
                message(head, "OldLag int8 0", "Delay int8 1+", "Advice int8 0+ 'tag': 0, 'taggedVersions': '0+'"));
        assertEquals("8", releases.run(1, "read(GateCodec.INSTANCE, 1, \"0800\").lagV1()"));
    }

    @Test
    void aFieldThatIsRenamedWhileItsVersionGainsAnotherIsReported() throws Exception {
        releases.release(message("Gate data 0", "Width int8 0+"))
                .release(message("Gate data 0", "Height int8 0+", "Breadth int8 0+"));
        assertEquals(List.of("ReleasedFieldRemoved"), releases.notes());
    }

    @Test
    void aRemovedFieldStaysInNoVersionAndLosesNothingSilently() throws Exception {
        releases.release(message("Gate data 0-1", "Old int8 0", "Hint int8 0 'ignorable': true", "Id int8 0+"))
                .release(message("Gate data 1", "Id int8 0+"));
        assertEquals(List.of(), releases.notes());
        assertEquals("07", releases.run(0, "hex(GateCodec.INSTANCE, 1, new Gate((byte) 0, (byte) 2, (byte) 7))"));
        assertEquals("Gate[old=0, hint=0, id=7]", releases.run(0, "read(GateCodec.INSTANCE, 1, \"07\")"));
        assertEquals(
                "Gate v1: old must be its default, 0, because no version has that field",
                releases.run(0, "hex(GateCodec.INSTANCE, 1, new Gate((byte) 1, (byte) 0, (byte) 7))"));

        releases.release(message("Gate data 1-2", "Old int8 2+", "Id int8 0+"));
        assertEquals("0107", releases.run(0, "hex(GateCodec.INSTANCE, 2, new Gate((byte) 1, (byte) 0, (byte) 7))"));
    }

    @Test
    void aFieldOfAnotherTypeIsANewComponentAndIsReportedOnce() throws Exception {
        String changed =
                message("Gate data 0 'flexibleVersions': '0+'", "Size int16 0+ 'tag': 0, 'taggedVersions': '0+'");
        releases.release(changed.replace("int16", "int8")).release(changed);
        assertEquals(List.of("ReleasedFieldRemoved"), releases.notes());
        releases.release(changed);
        assertEquals(List.of(), releases.notes());
        assertEquals(
                "0100020007",
                releases.run(1, "hex(GateCodec.INSTANCE, 0, new GateBuilder().sizeV0((short) 7).build())"));
    }

    @Test
    void fieldsThatMoveWithoutChangingTheBytesKeepTheirOrder() throws Exception {
        releases.release(message("Gate data 0-1", "First int8 0", "Second int8 1+"))
                .release(message("Gate data 0-1", "Second int8 1+", "First int8 0"));
        assertEquals("07", releases.run(0, "hex(GateCodec.INSTANCE, 1, new Gate((byte) 0, (byte) 7))"));
    }

    @Test
    void fieldsThatMoveOnTheWireKeepTheirConstructor() throws Exception {
        releases.release(message("Gate data 0", "Id int8 0+", "Name string 0+"))
                .release(message("Gate data 0", "Name string 0+", "Id int8 0+"));
        assertEquals("00016107", releases.run(0, "hex(GateCodec.INSTANCE, 0, new Gate((byte) 7, \"a\"))"));
    }

    @Test
    void aLockedMessageCanRenameAndAddFields(@TempDir Path directory) throws Exception {
        releases.withOption("-Awirecord.lock=" + directory.resolve("wire.lock"))
                .release(message("Gate data 0", "Id int8 0+"))
                .release(message("Gate data 0-1", "Number int8 0+", "Level int8 1+"));
        assertEquals("0700", releases.run(0, "hex(GateCodec.INSTANCE, 1, new Gate((byte) 7))"));
    }
}
