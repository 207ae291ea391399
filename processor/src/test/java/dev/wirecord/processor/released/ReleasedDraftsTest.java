package dev.wirecord.processor.released;

import static dev.wirecord.processor.released.Releases.message;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a field that has another name than the one in its place in a released draft. */
@Tag("slow")
class ReleasedDraftsTest {

    private static final String SEND =
            "hex(WipeRequestCodec.INSTANCE, 1, new WipeRequestBuilder().validateOnly(true).build())";

    private final Releases releases;

    ReleasedDraftsTest(@TempDir Path directory) {
        releases = new Releases(directory);
    }

    private static String request(boolean isDraft, String first, String later) {
        return message(
                "WipeRequest request 0-1 'apiKey': 1200, 'latestVersionUnstable': " + isDraft,
                first + " int8 0+",
                later + " bool 1+");
    }

    private static String response(String field) {
        return message("WipeResponse response 0-1 'apiKey': 1200", field + " int8 1+");
    }

    @BeforeEach
    void releaseTheDraft() throws IOException {
        releases.release(request(true, "Id", "ValidateOnly"), response("Checked"));
    }

    @Test
    void onlyFieldsOfTheDraftGetANoteAlsoInTheResponse() throws IOException {
        releases.release(request(false, "DiskId", "Force"), response("Wiped"));

        assertEquals(List.of("ReleasedDraftRenamed", "ReleasedDraftRenamed"), releases.notes());
    }

    @Test
    void adviceForARenameKeepsTheComponent() throws Exception {
        releases.editFirstRelease("WipeRequest", ", \"latestVersionUnstable\": true", "")
                .release(request(false, "Id", "DryRun"), response("Checked"));

        assertEquals(List.of(), releases.notes());
        assertEquals("0001", releases.run(0, SEND));
    }

    @Test
    void adviceForAReplacementRejectsTheOldValue() throws Exception {
        releases.editFirstRelease("WipeRequest", "\"1+\"", "\"none\"")
                .release(request(false, "Id", "Force"), response("Checked"));

        assertEquals(List.of(), releases.notes());
        assertEquals(
                "WipeRequest v1: validateOnly must be its default, false, because no version has that field",
                releases.run(0, SEND));
        assertEquals("0001", releases.run(SEND.replace("validateOnly", "force")));
    }
}
