package dev.wirecord.processor.released;

import static dev.wirecord.processor.released.Releases.common;
import static dev.wirecord.processor.released.Releases.message;
import static dev.wirecord.processor.released.Releases.struct;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs of an earlier release survive changes to structs and their map keys. */
@Tag("slow")
class ReleasedStructsTest {

    private final Releases releases;

    ReleasedStructsTest(@TempDir Path directory) {
        releases = new Releases(directory);
    }

    @Test
    void aRenamedStructKeepsItsRecordAndANewStructWithItsNameGetsASuffix() throws Exception {
        releases.release(message("Gate data 0", struct("Cars []Car 0+", "Id int8 0+")))
                .release(message(
                        "Gate data 0-1",
                        struct("Vehicles []Vehicle 0+", "Number int8 0+"),
                        struct("Next Car 1+", "Seats int8 0+")));
        assertEquals(
                "0000000107", releases.run(0, "hex(GateCodec.INSTANCE, 0, new Gate(List.of(new Gate.Car((byte) 7))))"));
        assertEquals(
                "Gate[cars=[], next=CarStruct[seats=4]]", releases.run("read(GateCodec.INSTANCE, 1, \"0000000004\")"));
    }

    @Test
    void theStructsOfARemovedFieldStay() throws Exception {
        String cars = struct("Cars []Car 0", "Id int8 0+ 'mapKey': true", struct("Owner Owner 0+", "Name string 0+"));
        releases.release(message("Gate data 0-1", cars, "Id int8 0+"))
                .release(message("Gate data 1", "Id int8 0+"))
                .release(message("Gate data 1-2", "Id int8 0+", struct("Guard Guard 2+", "Id int8 0+")));
        assertEquals("07", releases.run(0, "hex(GateCodec.INSTANCE, 1, new Gate(List.of(), (byte) 7))"));
        assertEquals(
                "1",
                releases.run(0, "Gate_CarIndex.of(List.of(new Gate_CarBuilder().build())).findAll((byte) 0).size()"));
    }

    @Test
    void aStructThatMovesKeepsItsRecord() throws Exception {
        releases.release(message("Gate data 0", struct("Cars []Car 0+", "Id int8 0+")))
                .release(message(
                        "Gate data 1", struct("Lane Lane 0+", struct("Cars []Car 0+", "Id int8 0+", "Seats int8 0+"))));
        assertEquals(
                "000000010700",
                releases.run(
                        "hex(GateCodec.INSTANCE, 1, new GateBuilder().lane(new Gate.Lane(List.of(new Gate.Car((byte) 7)))).build())"));
    }

    @Test
    void structsThatBecomeOneCommonStructKeepBothRecords() throws Exception {
        String merged =
                message("Gate data 0-1" + common("Side", "Id int8 0+", "Level int8 1+"), "In Side 0+", "Out Side 0+");
        releases.release(message(
                        "Gate data 0", struct("In Entry 0+", "Id int8 0+"), struct("Out Side 0+", "Id int8 0+")))
                .release(merged)
                .release(merged);
        assertEquals(
                "07000800",
                releases.run(
                        0, "hex(GateCodec.INSTANCE, 1, new Gate(new Gate.Entry((byte) 7), new Gate.Side((byte) 8)))"));
    }

    @Test
    void aCommonStructThatIsSplitIsReported() throws Exception {
        releases.release(message("Gate data 0" + common("Side", "Id int8 0+"), "In Side 0+", "Out Side 0+"))
                .release(message(
                        "Gate data 0", struct("In Entry 0+", "Id int8 0+"), struct("Out Exit 0+", "Id int8 0+")));
        assertEquals(List.of("ReleasedFieldRemoved"), releases.notes());
        assertEquals(
                "Gate[in=Side[id=7], outV0=Exit[id=8], out=Side[id=0]]",
                releases.run("read(GateCodec.INSTANCE, 0, \"0708\")"));
    }

    @Test
    void anIndexKeepsItsMethodsWhenTheKeyChanges() throws Exception {
        String key = " 'mapKey': true";
        releases.release(gate("", "", ""))
                .release(gate(key, key, ""))
                .release(gate(key, "", ""))
                .release(gate("", key, key))
                .release(gate("", "", ""));
        String index =
                "Gate_CarIndex.of(List.of(new Gate.Car(\"a\", \"b\", 1), new Gate.Car(\"b\", \"a\", 2), new Gate.Car(\"a\", \"a\", 3)))";
        assertEquals("2", releases.run(1, index + ".find(\"b\", \"a\").get().id()"));
        assertEquals("2", releases.run(2, index + ".findAllByMake(\"a\").size()"));
        assertEquals("a", releases.run(3, index + ".findByModelAndId(\"a\", 3).get().make()"));
    }

    private static String gate(String make, String model, String id) {
        return message(
                "Gate data 0",
                struct("Cars []Car 0+", "Make string 0+" + make, "Model string 0+" + model, "Id int32 0+" + id));
    }
}
