package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RecordingReader;
import dev.wirecord.conversation.RequestId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Reads recordings that earlier releases wrote. {@code released/README.md} describes them. */
class ReleasedRecordingTest {

    private static final Path RECORDINGS = Compilation.RELEASED.resolve("recordings");

    @Test
    void readsEveryFieldOfEveryExchangeInFormat1() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Exchange exchange : readAll(RECORDINGS.resolve("format1.bin"))) {
            lines.addAll(describe(exchange));
        }

        assertIterableEquals(Files.readAllLines(RECORDINGS.resolve("format1.txt")), lines);
    }

    @Test
    void readsEveryFieldOfEveryExchangeInFormat2() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Exchange exchange : readAll(RECORDINGS.resolve("format2.bin"))) {
            lines.addAll(describe(exchange));
            lines.add("  broker=" + exchange.broker().orElse("none"));
        }

        assertIterableEquals(Files.readAllLines(RECORDINGS.resolve("format2.txt")), lines);
    }

    static List<Exchange> readAll(Path file) throws IOException {
        List<Exchange> exchanges = new ArrayList<>();
        try (RecordingReader reader = new RecordingReader(Files.newInputStream(file))) {
            for (Optional<Exchange> next = reader.next(); next.isPresent(); next = reader.next()) {
                exchanges.add(next.get());
            }
            assertEquals(0, reader.unreadBytes());
        }
        return exchanges;
    }

    private static List<String> describe(Exchange exchange) {
        RequestId id = exchange.id();
        return List.of(
                "apiKey=" + id.apiKey() + " apiVersion=" + id.apiVersion() + " correlationId=" + id.correlationId(),
                "  client=" + exchange.client() + " token=" + exchange.isToken() + " expectsResponse="
                        + exchange.expectsResponse(),
                "  time=" + exchange.time() + " latencyNanos="
                        + exchange.latency().map(Duration::toNanos).orElse(-1L),
                "  request=" + hex(exchange.frame()),
                "  response="
                        + exchange.answer().map(ReleasedRecordingTest::hex).orElse("none"));
    }

    private static String hex(ByteBuffer frame) {
        byte[] bytes = new byte[frame.remaining()];
        frame.get(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
