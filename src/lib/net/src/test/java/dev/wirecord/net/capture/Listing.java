package dev.wirecord.net.capture;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** All that a reader returns for a capture. */
record Listing(List<CaptureEvent> events, List<String> warnings) {

    static final CodecRegistry REGISTRY = CodecRegistry.load();

    static Listing of(TcpScript script) {
        return of(script.pcap());
    }

    static Listing of(byte[] capture) {
        try {
            return of(new CaptureReader(new ByteArrayInputStream(capture), REGISTRY));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Listing of(CaptureReader reader) throws IOException {
        try (reader) {
            List<CaptureEvent> events = new ArrayList<>();
            for (Optional<CaptureEvent> next = reader.nextEvent(); next.isPresent(); next = reader.nextEvent()) {
                events.add(next.get());
            }
            return new Listing(events, reader.losses().warnings());
        }
    }

    /** Returns the lines of heartbeats that had a response after 2 ms. */
    static List<String> responded(int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(n -> n + " in 2 ms").toList();
    }

    /** Returns a line for each event, which for an exchange starts with its correlation id. */
    List<String> lines() {
        return events.stream().map(Listing::line).toList();
    }

    private static String line(CaptureEvent event) {
        return event.exchange()
                .map(exchange -> exchange.id().correlationId()
                        + exchange.latency()
                                .map(latency -> " in " + latency.toMillis() + " ms")
                                .orElse(" " + event.kind()))
                .orElse(event.kind() + ": " + event.detail());
    }

    List<Exchange> exchanges() {
        return events.stream().flatMap(event -> event.exchange().stream()).toList();
    }
}
