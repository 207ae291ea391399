package dev.wirecord.processor.released;

import static dev.wirecord.processor.released.Releases.message;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs of an earlier release survive renamed, deleted and retired messages. */
class ReleasedMessagesTest {

    private final Releases releases;

    ReleasedMessagesTest(@TempDir Path directory) {
        releases = new Releases(directory);
    }

    @Test
    void aRenamedApiKeepsItsRecordsAndANewApiWithItsNameGetsASuffix() throws Exception {
        releases.release(request("Open", "0", 1000), response("Open", "0", 1000))
                .release(
                        request("Unlock", "0-1", 1000),
                        response("Unlock", "0-1", 1000),
                        request("Open", "0", 1001),
                        response("Open", "0", 1001));
        assertEquals(
                "1000 UnlockRequest",
                releases.run(0, "OpenRequestCodec.INSTANCE.apiKey() + \" \" + OpenRequestCodec.INSTANCE.name()"));
        assertEquals("07", releases.run(0, "hex(OpenRequestCodec.INSTANCE, 1, new OpenRequest((byte) 7))"));
        assertEquals("1001", releases.run("OpenRequestMessageCodec.INSTANCE.apiKey()"));
    }

    @Test
    void deletedAndRetiredMessagesStayAndAreReportedOnce() throws Exception {
        String[] retired = {
            message("OpenRequest request none 'apiKey': 1000"), message("OpenResponse response none 'apiKey': 1000")
        };
        releases.release(request("Open", "0", 1000), response("Open", "0", 1000), message("Door data 0", "Id int8 0+"))
                .release(retired);
        assertEquals(Collections.nCopies(3, "ReleasedMessageRemoved"), releases.notes());
        releases.release(retired);
        assertEquals(List.of(), releases.notes());
        assertEquals(
                "Door[id=7]",
                releases.run(
                        0,
                        "CodecRegistry.load(getClass().getClassLoader()).codec(Door.class).at(0).decode(new byte[] {7})"));
        assertEquals("07", releases.run(0, "hex(OpenRequestCodec.INSTANCE, 0, new OpenRequest((byte) 7))"));
    }

    @Test
    void excludeDropsADeletedMessage() throws Exception {
        releases.release(message("Gate data 0"), message("Door data 0"))
                .withAttributes("exclude = \"Door.json\"")
                .release(message("Gate data 0"));
        assertEquals(1, releases.registry().entries().size());
    }

    @Test
    void aNewMessageDoesNotTakeTheNameOfAReleasedRecordForItsCodec() throws Exception {
        releases.release(message("GateCodec data 0", "Id int8 0+"))
                .release(message("GateCodec data 0", "Id int8 0+"), message("Gate data 0"));
        assertEquals("GateCodec[id=7]", releases.run(0, "new GateCodec((byte) 7)"));
        assertEquals("Gate", releases.run("GateMessageCodec.INSTANCE.name()"));
    }

    private static String request(String api, String versions, int apiKey) {
        return message(api + "Request request " + versions + " 'apiKey': " + apiKey, "Id int8 0+");
    }

    private static String response(String api, String versions, int apiKey) {
        return message(api + "Response response " + versions + " 'apiKey': " + apiKey);
    }
}
