package dev.wirecord.net.capture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RecordingWriter;
import dev.wirecord.conversation.Redactor;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every subset of a connection's packets, which includes one-way, mid-connection and lossy captures. */
class CapturedTokensTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();

    /** Returns a mechanism's name, a token of the client and a token of the broker. */
    static List<List<String>> mechanisms() {
        return List.of(
                List.of("PLAIN", "\0alice\0hush", ""),
                List.of("PLAIN", "bob\0bob\0hush", ""),
                List.of("PLAIN", "\0charlie\0" + "0hush".repeat(12), ""), // parses as a request header
                List.of("SCRAM-SHA-256", "c=biws,r=nonce,p=hush", "v=hush"),
                List.of("OAUTHBEARER", "n,,\1auth=Bearer hush\1\1", ""));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("mechanisms")
    void noSubsetOfPacketsRevealsAToken(List<String> mechanism) throws IOException {
        String name = mechanism.get(0);
        // Client and broker alternate: ApiVersions, SaslHandshake, the tokens, ListGroups.
        List<String> payloads = List.of(
                "\0\22\0\0\0\0\0\1\0\3app",
                "\0\0\0\1\0\0\0\0\0\0",
                "\0\21\0\0\0\0\0\2\0\3app\0" + (char) name.length() + name,
                "\0\0\0\2\0\0\0\0\0\0",
                mechanism.get(1),
                mechanism.get(2),
                "\0\20\0\0\0\0\0\3\0\4last",
                "\0\0\0\3\0\0\0\0\0\0");
        int clientPackets = 0b01010101;
        for (int subset = 0; subset < 1 << payloads.size(); subset++) {
            String recording = record(capture(payloads, subset));

            assertFalse(recording.contains("hush"), "subset " + subset);
            if ((subset & clientPackets) == clientPackets) {
                assertTrue(recording.contains("last"), "subset " + subset);
            }
        }
    }

    private static byte[] capture(List<String> payloads, int subset) {
        Packets packets = new Packets(Packets.Link.RAW);
        int[] sequence = {100, 500};
        for (int i = 0; i < payloads.size(); i++) {
            byte[] frame = ("\0\0\0" + (char) payloads.get(i).length() + payloads.get(i)).getBytes(ISO_8859_1);
            boolean isCaptured = (subset & (1 << i)) != 0;
            if (isCaptured && i % 2 == 0) {
                packets.client(sequence[0], Packets.ACK, frame);
            } else if (isCaptured) {
                packets.broker(sequence[1], Packets.ACK, frame);
            }
            sequence[i % 2] += frame.length;
        }
        return packets.file();
    }

    private static String record(byte[] capture) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (CaptureReader reader = new CaptureReader(new ByteArrayInputStream(capture), REGISTRY);
                RecordingWriter writer = new RecordingWriter(out, new Redactor(REGISTRY))) {
            for (Optional<Exchange> next = reader.next(); next.isPresent(); next = reader.next()) {
                writer.write(next.get());
            }
        }
        return out.toString(ISO_8859_1);
    }
}
