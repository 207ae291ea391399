package dev.wirecord.explorer.input;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.Explainer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResponseFramesTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();
    private static final String VALID = "00000006 00000007 001b";
    private static final String TOO_SHORT = "00000005 00000008 00";

    private static List<Recognition> heartbeats(String hex) {
        List<Recognition> found = new ArrayList<>();
        new ResponseFrames(
                        REGISTRY,
                        false,
                        (registry, size) -> new Explainer(registry),
                        REGISTRY.codec("HeartbeatResponse").schema(),
                        0,
                        HexFormat.of().parseHex(hex.replace(" ", "")))
                .forEachRemaining(found::add);
        return found;
    }

    private static List<Boolean> validity(String hex) {
        return heartbeats(hex).stream().map(Recognition::isSound).toList();
    }

    @Test
    void continuesAfterAMalformedFrame() {
        assertEquals(List.of(true, false, true), validity(VALID + TOO_SHORT + VALID));
    }

    @Test
    void explainsATruncatedLastFrame() {
        assertEquals(List.of(true, false), validity(VALID + "00000006 0000"));
        assertEquals(List.of(true, false), validity(VALID + "00"));
    }

    @Test
    void reportsTheBytesThatItCannotSplitIntoFrames() {
        List<Recognition> found = heartbeats(TOO_SHORT + "ffffffff 00");

        assertEquals(1, found.size());
        assertEquals(
                "The input has 5 more bytes after the malformed frame, but no further whole frame.",
                found.get(0).advice().get(0));
    }
}
